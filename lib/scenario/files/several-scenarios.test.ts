import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { readScenarios } from './read-scenario.ts';

const FILE = `topology: galera
workloads: [set]
expect: [nothing-lost]
scenarios:
  - { name: one, title: One, schedule: [] }
  - { name: two, title: Two, schedule: [], expect: [] }
`;

const written = (text: string) => join(temporaryFolder({ 'all.yaml': text }), 'all.yaml');

test('each scenario takes the keys that it lacks from the top of the file', () => {
  const path = written(FILE);
  expect(
    readScenarios(path).map(({ file, topology, expect: limits }) => [
      file,
      topology.name,
      limits.length,
    ]),
  ).toEqual([
    [`${path}#one`, 'galera', 1],
    [`${path}#two`, 'galera', 0],
  ]);
  expect(readScenarios(`${path}#two`).map(({ name }) => name)).toEqual(['two']);
  expect(() => readScenarios(`${path}#three`)).toThrow("(one, two), found 'three'");
});

test.for([
  [FILE.replace('[set]', '[sett]'), /^[^\n]*:2:13: workloads\[0\]: [^\n]*$/],
  [FILE.replace('title: Two', 'titel: Two'), /:6:18: scenarios\[1\]/],
  [FILE.replace('name: two', 'name: one'), /:6:13: .*a second 'one'/],
  ['scenarios: one', /:1:12: scenarios: expected a list/],
] as const)('a problem is reported once, at its place (%#)', ([text, message]) => {
  expect(() => readScenarios(written(text))).toThrow(message);
});

test('the waivers at the top apply beside those of a scenario, and an error names their line', () => {
  const file = (amount: string) =>
    written(
      `waivers: [{ measure: rpo, atMost: ${amount}, reason: Known. }]\n${FILE}`.replace(
        'expect: [] }',
        'waivers: [{ measure: phantoms, reason: Known. }] }',
      ),
    );
  const [one, two] = readScenarios(file('2s'));
  expect(one?.waivers).toEqual([{ measure: 'rpo', atMost: 2_000, reason: 'Known.' }]);
  expect(two?.waivers?.map(({ measure }) => measure)).toEqual(['phantoms', 'rpo']);
  expect(() => readScenarios(`${file('long')}#two`)).toThrow(/all\.yaml:1\b/);
});
