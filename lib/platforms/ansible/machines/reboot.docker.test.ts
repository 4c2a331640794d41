import { expect, test } from 'vitest';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { playbookOf, webTasks } from '../testing/tiny-project.ts';

const REBOOT = `
    - command: touch /run/before /etc/before
    - reboot: { reboot_timeout: 180 }
    - command: test ! -e /run/before -a -e /etc/before`;

test('a playbook can reboot its machine, and continue', async () => {
  const cwd = temporaryFolder({
    inventory: '[web]\nweb1 ansible_host=10.77.0.11\n',
    'site.yml': playbookOf(REBOOT + webTasks()),
  });
  const env = { XDG_CACHE_HOME: temporaryFolder() };
  const { status, stdout, stderr } = await runInProcess(['init', 'site.yml', '-i', 'inventory'], {
    cwd,
    env,
  });
  expect(status, stdout + stderr).toBe(0);
  expect(stdout).toContain('web/web; a test operation succeeded');
});
