import { chmodSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../../lib/core/package-folder.ts';
import { temporaryFolder } from '../../lib/core/testing/temporary-folder.ts';

/** Runs .ci/run with an npm that only prints its arguments. */
function ci(shard = '') {
  const programs = temporaryFolder({ npm: '#!/bin/sh\necho "npm $*"\n' });
  chmodSync(join(programs, 'npm'), 0o755);
  const PATH = `${programs}${delimiter}${process.env['PATH']}`;
  const env = { PATH, BLACKSTART_CI_SHARD: shard };
  return execaSync('bash', [join(packageFolder, '.ci', 'run')], {
    env,
    reject: false,
    stripFinalNewline: false,
  });
}

test('one commit gets different shards, and each run prints the shard that it runs', () => {
  const shards = Array.from({ length: 10 }, () => {
    const { stdout } = ci();
    const [, shard, count] = /^shard (\d+) of (\d+);/.exec(stdout) ?? [];
    expect(stdout).toContain(`\nnpm test\nnpm test -- --all --shard ${shard}/${count}\n`);
    return shard;
  });
  expect(new Set(shards).size).toBeGreaterThan(1);
});

test('BLACKSTART_CI_SHARD repeats a shard', () => {
  expect(ci('7').stdout).toMatch(/--shard 7\/\d+\n$/);
});

test.for(['0', '99', '7/30', 'seven'])('the shard %s is refused before any test runs', (shard) => {
  expect(ci(shard)).toMatchObject({
    exitCode: 64,
    stdout: '',
    stderr: expect.stringContaining('expected a number from 1 to'),
  });
});
