import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readExpectedResults } from '../../suites/support/scenario-test.ts';
import { packageFolder } from '../core/package-folder.ts';
import { describeVersion } from '../model/cluster/versions.ts';
import { versionsIn } from '../model/scenario/versioned.ts';
import { withUpgrades } from './selection/with-versions.ts';

const HEAD = `# Tested versions

This table is generated from the suites. For each [version](../guides/versions.md), it counts the tested scenarios that run that
version, either from their start or after an upgrade. The last column says whether the version has
[predicted recovery times and outage phases](../guides/advise.md). It applies only to systems for which Blackstart makes predictions.

| image | \`version\` | what that is | scenarios | for example | predictions and phases |
| --- | --- | --- | --- | --- | --- |`;

test('a test runs every version, and docs/reference/tested-versions.md lists them', {
  timeout: 120_000,
}, async () => {
  const files = globSync('suites/*/*.test.ts', {
    cwd: packageFolder,
    exclude: ['suites/{advice,bench,examples,runner}/**'],
  });
  const results = await readExpectedResults(files.map((file) => join(packageFolder, file)));
  const uses = results.flatMap(({ scenario }) => {
    const { topology } = withUpgrades(scenario);
    return [...versionsIn(topology), ...(topology.upgrades ?? [])].map((one) => ({
      ...one,
      name: scenario.name,
    }));
  });
  const rows = [...Map.groupBy(uses, ({ versions }) => versions)]
    .toSorted(([one], [other]) => one.image.localeCompare(other.image))
    .flatMap(([versions, own]) =>
      versions.known.map((version, index) => {
        const names = [
          ...new Set(own.filter((one) => one.version === version).map(({ name }) => name)),
        ].toSorted();
        expect(names, describeVersion(versions, version)).not.toEqual([]);
        const isPredicted = versions.predicted?.includes(version) ?? index === 0;
        const given = `\`${version}\`${index === 0 ? ' (default)' : ''}`;
        return `| \`${versions.image}\` | ${given} | ${describeVersion(versions, version)} | ${names.length} | \`${names[0]}\` |`.concat(
          isPredicted ? ' yes |' : ' no |',
        );
      }),
    );
  await expect(`${[HEAD, ...rows].join('\n')}\n`).toMatchFileSnapshot(
    join(packageFolder, 'docs/reference/tested-versions.md'),
  );
});
