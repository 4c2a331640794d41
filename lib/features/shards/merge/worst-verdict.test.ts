import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { VerdictKind } from '../../../core/verdict/verdict.ts';
import { temporaryFolder } from '../../../platforms/compose/testing/temporary-folder.ts';
import { VerdictWithoutRuns } from '../../gate/diff/verdict-without-runs.ts';
import { filesVerdict } from '../../gate/report/without-runs.ts';
import { openShard } from '../open-shard.ts';
import type { ShardFile } from '../shard-file.ts';
import { mergeShards } from './merge.ts';

/** A shard without a verdict ends as if its command had thrown. */
type Ending = readonly [verdict: VerdictKind, results: unknown] | undefined;

function merged(command: ShardFile['command'], ...endings: readonly Ending[]) {
  const reports = temporaryFolder();
  for (const [position, ending] of endings.entries()) {
    const shard = { index: position + 1, count: endings.length };
    using open = openShard({ command, shard, job: {}, reports, say: () => {} });
    if (ending !== undefined) open.finish(...ending);
  }
  return mergeShards([reports], reports);
}

function withoutRuns(verdict: 'pass' | 'fail' | 'unknown'): Ending {
  const because = `the files say ${verdict}`;
  const reports = filesVerdict(new VerdictWithoutRuns(verdict, because, []));
  return [verdict, { withoutRuns: reports, because }];
}

const passingTests: Ending = ['pass', { passed: 1, skipped: 0, failures: [] }];

test.for([
  ['fail', withoutRuns('fail')],
  ['unknown', withoutRuns('unknown')],
  ['error', undefined],
] as const)('a gate that needs no run in its first shard does not hide %s', ([verdict, second]) => {
  const { report, folder } = merged('gate', withoutRuns('pass'), second);
  expect(report.verdict).toBe(verdict);
  const [path = ''] = globSync(join(folder, 'gate.json'));
  expect(JSON.parse(readFileSync(path, 'utf8')).verdict).toBe(verdict);
});

test.for(['run', 'gate', 'explore', 'compare', 'test'] as const)(
  'a shard of %s that ended without a result makes the verdict error',
  (command) => {
    expect(merged(command, undefined).report).toMatchObject({
      verdict: 'error',
      because: expect.stringMatching(/^shard 1 on .* has the verdict error: it has no results/),
    });
  },
);

test.for(['fail', 'unknown', 'error'] as const)(
  'the verdict %s of a shard is kept even if its results do not show why',
  (verdict) => {
    expect(merged('test', passingTests, [verdict, passingTests[1]]).report.verdict).toBe(verdict);
  },
);

test('an error does not keep a failure from being named', () => {
  const { report } = merged('gate', undefined, withoutRuns('fail'));
  expect(report.verdict).toBe('error');
  expect(report.because).toContain('Also, the files say fail');
});
