import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ANSIBLE_EXAMPLES } from '../../../cli/testing/ansible-examples.ts';
import { shortenBlackout } from '../../../cli/testing/init-project.ts';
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

const ofExample = (path: string): string =>
  readFileSync(join(ANSIBLE_EXAMPLES, 'galera', path), 'utf8');

/** The value in the example's vault. The journal, Ansible's output and the gate's diff all get it. */
const SECRET = 'kT7vq2LxR9wz';
const ECHO = 'ExecStartPre=/bin/echo unit says {{ vault_app_password }}';
const DEBUG = '    - debug: { msg: "task says {{ vault_app_password }}" }\n';

test('init writes a file that run and gate take, for any names and several subnets, and no report has a secret', async () => {
  const cwd = temporaryFolder({
    'ansible.cfg': '[defaults]\ninventory = hosts\nvault_password_file = password\n',
    password: ofExample('vault-password.txt'),
    'group_vars/all.yml': ofExample('group_vars/all/vault.yml'),
    hosts: INVENTORY,
    'site.yml': playbookOf(webTasks(ECHO) + REACH_ALL + DEBUG),
    '.gitignore': 'reports\n',
  });
  const git = (...words: string[]) =>
    execaSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@localhost', ...words], { cwd });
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
  shortenBlackout(cwd);
  git('add', '.');
  git('commit', '-qm', 'first');
  expect(await blackstart('init', '--ci', 'gitlab')).toContain('wrote .gitlab-ci.yml');
  expect(await blackstart('run', 'blackstart.yaml#blackout')).toMatch(/GET\s+\/\s+answered\s+200/);
  expect(await blackstart('gate', '--baseline', 'HEAD')).toContain('identical');

  // This budget ends the gate after the rollout.
  writeFileSync(join(cwd, 'group_vars/other.yml'), `motto: diff says ${SECRET}\n`);
  const gate = await runInProcess(['gate', '--baseline', 'HEAD', '--budget', '1s'], { cwd });
  expect
    .soft(gate.stdout, gate.stderr)
    .toMatch(/not judged: group_vars.other.yml line 1: motto: .*nothing used it/);
  const reports = readdirSync(join(cwd, 'reports'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [name, readFileSync(join(parentPath, name), 'utf8')] as const);
  const having = (text: string) =>
    [...reports, ['console', gate.stdout + gate.stderr] as const].flatMap(([name, own]) =>
      own.includes(text) ? name : [],
    );
  for (const source of ['unit', 'task', 'diff'])
    expect.soft(having(`${source} says ***`), source).not.toEqual([]);
  expect([SECRET, ofExample('vault-password.txt').trim()].flatMap(having)).toEqual([]);
}, 900_000);

test('a failed task is an error of init, which guesses nothing', async () => {
  const cwd = temporaryFolder({
    hosts: '[web]\nweb1\n',
    'site.yml': playbookOf(' [{ name: Give up, fail: { msg: no licence } }]'),
  });
  const { status, stderr } = await runInProcess(['init', 'site.yml', '-i', 'hosts'], { cwd });
  expect(stderr).toMatch(/Give up.*web1.*no licence/);
  expect([status, existsSync(join(cwd, 'blackstart.yaml'))]).toEqual([64, false]);
});
