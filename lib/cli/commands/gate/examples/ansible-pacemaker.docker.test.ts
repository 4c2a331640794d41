import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { ANSIBLE_EXAMPLES, gateAnsibleExample } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';
import { runInProcess } from '../../../testing/run-in-process.ts';

test('fence_ipmilan fences a dead node, and nginx moves', GATE_WITHIN, async () => {
  const { status, stdout, stderr } = await runInProcess(['run', '--reports', temporaryFolder()], {
    cwd: join(ANSIBLE_EXAMPLES, 'pacemaker'),
  });
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/web1\s+fenced\s+web2|web2\s+fenced\s+web1/);
});

test('a wrong password for the BMCs fails', GATE_WITHIN, async () => {
  const result = await gateAnsibleExample('pacemaker', 'harmful-wrong-password');
  expect(result, JSON.stringify(result)).toMatchObject({
    verdict: 'fail',
    because: expect.stringContaining('fence-'),
  });
  expect(JSON.stringify(result)).not.toContain('public-Example');
});
