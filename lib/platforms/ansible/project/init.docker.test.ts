import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { playbookOf, webTasks } from '../testing/tiny-project.ts';

const INVENTORY = `localhost
[web]
web_1.example.test
198.51.100.1
192.0.2.1
[spare]
left-out
`;

const REACH_ALL = `
    - name: Reach each host by its name in the inventory
      command: ping -c 1 -I {{ 'eth0' if inventory_hostname == '198.51.100.1' else 'ens3' }} {{ item }}
      loop: "{{ groups.web | difference([inventory_hostname]) }}"
`;

test('init writes a file that run and gate take, for any names and several subnets', async () => {
  const cwd = temporaryFolder({
    'ansible.cfg': '[defaults]\ninventory = hosts\n',
    hosts: INVENTORY,
    'site.yml': playbookOf(webTasks() + REACH_ALL),
    '.gitignore': 'reports\n',
  });
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@localhost', ...words], { cwd });
  const blackstart = async (...words: string[]) => {
    const { status, stdout, stderr } = await runInProcess(words, { cwd });
    expect(status, stdout + stderr).toBe(0);
    return stdout;
  };
  git('init', '-q');
  await blackstart('init', 'site.yml', '--set=limit=!spare', '--set=networks={192.0.2.0/25: ens3}');
  expect(parse(readFileSync(join(cwd, 'blackstart.yaml'), 'utf8')).topology.ansible).toMatchObject({
    playbooks: ['site.yml'],
    limit: '!spare',
    systems: { web: { protocol: 'http', nodes: ['web/web'], port: 8080 } },
  });
  git('add', '.');
  git('commit', '-qm', 'first');
  expect(await blackstart('init', '--ci', 'gitlab')).toContain('wrote .gitlab-ci.yml');
  await blackstart('run', 'blackstart.yaml#blackout');
  expect(await blackstart('gate', '--baseline', 'HEAD')).toContain('identical');
}, 480_000);

test('a failed task is an error of init, which guesses nothing', async () => {
  const cwd = temporaryFolder({
    hosts: '[web]\nweb1\n',
    'site.yml': playbookOf(' [{ name: Give up, fail: { msg: no licence } }]'),
  });
  const { status, stderr } = await runInProcess(['init', 'site.yml', '-i', 'hosts'], { cwd });
  expect(stderr).toMatch(/Give up.*web1.*no licence/);
  expect([status, existsSync(join(cwd, 'blackstart.yaml'))]).toEqual([64, false]);
});
