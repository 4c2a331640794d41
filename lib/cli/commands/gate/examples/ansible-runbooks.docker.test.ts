import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { ANSIBLE_EXAMPLES } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';
import { runInProcess } from '../../../testing/run-in-process.ts';

test('a second run, a rolling change and a recovery pass under load', GATE_WITHIN, async () => {
  const { status, stdout, stderr } = await runInProcess(
    ['run', 'runbooks.yaml', '--reports', temporaryFolder()],
    { cwd: join(ANSIBLE_EXAMPLES, 'galera') },
  );
  expect(status, stdout + stderr).toBe(0);
});
