import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { EXAMPLES, GATE_WITHIN, setUpCompose } from '../../../testing/compose-examples.ts';
import { runInProcess } from '../../../testing/run-in-process.ts';

beforeAll(async () => void (await setUpCompose()));

test(
  'the lease moves the primary, the proxy follows, and nothing is lost',
  GATE_WITHIN,
  async () => {
    const cwd = join(EXAMPLES, 'zookeeper');
    const { stdout } = await runInProcess(['run', '--reports', temporaryFolder()], { cwd });
    expect(stdout).toMatch(/^✓ pass/);
  },
);
