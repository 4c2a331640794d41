import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

const FILE = `name: unflushed
title: The ledger never flushes
topology: { ledger: { flush: never } }
workloads: [{ set: { on: ledger } }]
schedule: []
expect: []
`;

test('a search without an assertion ends with a scenario that loses writes each time', async () => {
  const folder = temporaryFolder({ 'unflushed.yaml': FILE });
  const reports = ['--reports', join(folder, 'reports')];
  const search = await runInProcess([
    'explore',
    join(folder, 'unflushed.yaml'),
    '--seed',
    '1',
    '--json',
    ...reports,
  ]);
  expect(search.status, search.stderr).toBe(1);
  const { findings } = JSON.parse(search.stdout);
  expect(findings).toMatchObject([
    {
      measures: ['lost-writes'],
      faults: [expect.stringContaining('power-cycle')],
      status: 'confirmed',
    },
  ]);
  const [{ file, failed, runs }] = findings;
  expect(readFileSync(file, 'utf8')).toContain(
    `# This scenario failed in ${failed} of ${runs} runs.`,
  );
  const again = await runInProcess(['run', file, ...reports]);
  expect([again.status, again.stdout]).toEqual([1, expect.stringContaining('lost-writes')]);
});
