import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { storedLine } from '../../history/history.ts';
import { nothingLost, rto } from '../../judge/measures/assertions.ts';
import { type MemoryRunOptions, runInMemory } from '../../testing/simulated/run-in-memory.ts';
import { regenerateReports } from './regenerate.ts';

const LOSS: MemoryRunOptions = { dials: { replication: 'late' }, expect: [nothingLost] };

test.for<[string, MemoryRunOptions, string | undefined, number?]>([
  ['a loss is compared with the last pass', LOSS, 'the last pass'],
  [
    'a pass that would fail the current limit is no reference',
    { expect: [rto.all.atMost(1)] },
    undefined,
  ],
  ['a pass 100 runs ago is found', LOSS, 'the last pass', 99],
  ['the runs before those are not read', LOSS, undefined, 100],
])('%s', async ([, options, name, between = 0]) => {
  const runs = [(await runInMemory()).history, (await runInMemory(options)).history];
  const names = runs.map(({ header }, at) => `${2 * at}-${header.scenario}`);
  const reports = temporaryFolder(
    Object.fromEntries(
      runs.map(({ header, events }, at) => [
        `${names[at]}/history.jsonl`,
        [header, ...events].map(storedLine).join('\n'),
      ]),
    ),
  );
  for (let at = 0; at < between; at += 1)
    mkdirSync(join(reports, `1-${at}-${runs[0]?.header.scenario}`));
  const results = [];
  for (const folder of names) results.push((await regenerateReports(join(reports, folder))).report);
  expect(results.map((one) => one?.verdict.kind)).toEqual(['pass', 'fail']);
  expect(results[1]?.reference?.name).toBe(name);
});
