import {
  chmodSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { yamlExamples } from '../../../cli/testing/manual-examples.ts';
import { runInProcess } from '../../../cli/testing/run-in-process.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { answersFolder, inventoryOf } from './answers.ts';
import { findFiles } from './provisioner.ts';

/** `vault_word: tiger-lily`, with the password `open-sesame`. */
const VAULT = `$ANSIBLE_VAULT;1.1;AES256
38643661646363656263353533653930383966393364386565353237386537316137333063646431
3331633730613961313066303863316662383336393532650a363837656237333935373165653930
61646334366639363533616266653766353438353434633262393161643538633432616234666234
6430616635396534320a623465306533313737336635356639626437323232363239326166646634
65383765313962663331626565613933333136643735363465373165303335363930
`;

/** `rose-petal`, with the same password. */
const INLINE = `inline: !vault |
  $ANSIBLE_VAULT;1.1;AES256
  61316662613566316439366537653733303638386662353763613032383261343838656330333931
  6264643662616335326532333364393766393635663731300a343362663439373365393133323665
  64316665326439643165303832363834623632653637633734393362336131353436306163643435
  3963393130633164380a656139306666613632623333353038616263373636343535363164643362
  6637
`;

beforeEach(() => void vi.stubEnv('XDG_CACHE_HOME', temporaryFolder()));
afterEach(() => void vi.unstubAllEnvs());

const PLAYBOOK = `
- hosts: "{{ wanted | default('db') }}"
  vars: { of_play: "{{ of_file }}-{{ extra }}" }
  vars_files: [vars.yml, "{{ ansible_facts.os_family }}.yml"]
  roles: [{ role: db, parameter: given }]
  tasks: [{ include_role: { name: late } }]
- hosts: all
`;

const DEFAULTS = `
parameter: default
routes: "{{ lookup('pipe', 'cat /proc/net/route | wc -l') }}"
users: [{ name: app, password: "{{ vault_word }}", host: "{{ ansible_facts.fqdn }}" }]
`;

test('Ansible reports the hosts and variables, and is asked again only after a change', () => {
  const top = temporaryFolder({
    'deploy/ansible.cfg':
      '[defaults]\ninventory=hosts,more.sh,bad.yml\nroles_path=../roles\nvault_password_file=pass\nremote_user=ops\n',
    'deploy/bad.yml': 'all: a: b',
    'deploy/pass': 'open-sesame\n',
    'deploy/hosts': 'localhost\n[db]\ndb[1:3].lan:2222\n',
    'deploy/more.sh': `#!/bin/sh\necho '{"lb": ["192.0.2.9"], "_meta": {"hostvars": {}}}'`,
    'deploy/group_vars/db/vault.yml': VAULT,
    'deploy/group_vars/db/vars.yml': `${INLINE}ansible_host: "192.0.2.{{ inventory_hostname[2] }}"\nof_play: weaker`,
    'deploy/site.yml': PLAYBOOK,
    'deploy/vars.yml': 'of_file: file',
    'roles/db/defaults/main.yml': DEFAULTS,
    'roles/db/tasks/main.yml': '- ping:',
    'roles/late/defaults/main.yml': 'of_included: 7',
    'roles/late/tasks/main.yml': '- ping:',
  });
  const folder = join(top, 'deploy');
  chmodSync(join(folder, 'more.sh'), 0o755);
  const { provisioner } = findFiles({
    folders: [folder],
    playbooks: [join(folder, 'site.yml')],
    limit: '!db3.lan',
    arguments: ['-e', 'extra=more'],
  });
  const inventory = inventoryOf(provisioner);
  const variables = {
    of_play: 'file-more',
    parameter: 'given',
    of_included: '7',
    inline: 'rose-petal',
    'users.0.password': 'tiger-lily',
    // Only the heading: a lookup has no network.
    routes: '1',
  };
  expect(inventory).toMatchObject({
    hosts: [
      { name: 'db1.lan', host: '192.0.2.1', port: 2222, user: 'ops', variables },
      { name: 'db2.lan', host: '192.0.2.2' },
      { name: '192.0.2.9', host: '192.0.2.9', port: 22 },
    ],
    unread: [expect.stringMatching(/^bad.yml:1: .*YAML parsing failed/)],
    groups: { db: ['db1.lan', 'db2.lan'], lb: ['192.0.2.9'] },
    vaulted: ['open-sesame', 'rose-petal', 'tiger-lily'],
  });
  const modes = ['.', ...readdirSync(answersFolder())].map(
    (name) => statSync(join(answersFolder(), name)).mode & 0o777,
  );
  expect(modes).toEqual([0o700, 0o600]);
  const [kept = ''] = readdirSync(answersFolder());
  expect(readFileSync(join(answersFolder(), kept), 'latin1')).not.toMatch(/open-sesame|rose-petal/);

  vi.stubEnv('DOCKER_HOST', `unix://${top}/absent.sock`);
  expect(inventoryOf(provisioner)).toEqual(inventory);
  writeFileSync(join(top, 'roles/late/defaults/main.yml'), 'of_included: 8');
  expect(() => inventoryOf(provisioner)).toThrow('no Docker Engine responds');
});

test('vault identities may lie outside the project, and one play may fill the group of another', () => {
  const top = temporaryFolder({
    'deploy/ansible.cfg':
      '[defaults]\ninventory=hosts\nvault_identity_list = dev@pass, old@absent, prod@../pass\n',
    'deploy/hosts': 'db1',
    'deploy/group_vars/all': VAULT,
    'deploy/site.yml':
      '- { hosts: localhost, tasks: [add_host: { name: db1, groups: late }] }\n- hosts: late',
    'deploy/pass': 'another-one',
    pass: 'open-sesame',
  });
  const folder = join(top, 'deploy');
  const { provisioner } = findFiles({ folders: [folder], playbooks: [join(folder, 'site.yml')] });
  expect(inventoryOf(provisioner).vaulted).toEqual(['another-one', 'open-sesame', 'tiger-lily']);
});

test.for([{ playbooks: ['site.yml'] }, { command: 'ansible-playbook site.yml' }])(
  'Ansible sees only the hosts of `groups`, with %o',
  ({ playbooks, command }) => {
    const folder = temporaryFolder({
      'ansible.cfg': '[defaults]\ninventory=hosts',
      hosts: '[control]\nc[1:2]\n[compute]\nn[1:200]\n[db:children]\ncontrol\n[deploy]\nlocalhost',
      'group_vars/all': `seen: "{{ groups.all | sort | join(' ') }}; {{ groups.compute | join }}"`,
      'site.yml': '- hosts: all',
    });
    const how = playbooks ? { playbooks: [join(folder, 'site.yml')] } : { command };
    const { provisioner } = findFiles({ folders: [folder], groups: ['db', 'n7'], ...how });
    expect(inventoryOf(provisioner).hosts).toMatchObject(
      ['n7', 'c1', 'c2'].map((name) => ({ name, variables: { seen: 'c1 c2 localhost n7; n7' } })),
    );
  },
);

test.for<[string, Record<string, string>, string[], RegExp]>([
  ['an empty inventory', { hosts: '' }, [], /a host besides localhost, found none/],
  ['a broken inventory', { hosts: 'a\n[db\n' }, [], /rejects the project: hosts: Failed to parse/],
  ['a byte-order mark', { hosts: '\ufeff[db]\ndb1' }, [], /a byte-order mark .* at hosts:1:1/],
  ['too many hosts', { hosts: 'db[1:500]' }, [], /at most 16 hosts, found 500/],
  [
    'an unknown group',
    { hosts: '[db]\ndb1' },
    ['groups=db', 'groups=web'],
    /a host of the inventory, found 'web'/,
  ],
  ['an unknown limit', {}, ['limit=web'], /matches a host or a group, found 'web'/],
  ['plays that match no host', { 'site.yml': '- hosts: wbe' }, [], /only plays for 'wbe'/],
  ['an unknown argument', {}, ['arguments=--nope'], /unrecognized arguments: --nope/],
  ['no vault password', { 'group_vars/all': VAULT }, [], /a password that opens the vault/],
  [
    'a wrong vault password',
    { 'group_vars/all': INLINE, pass: 'wrong' },
    ['vaultPasswordFile=pass'],
    /a password that opens the vault/,
  ],
  ['broken YAML', { 'group_vars/all': 'a: 1\nb: c: d\n' }, [], /group_vars\/all:2: YAML/],
  [
    'a missing role',
    { 'site.yml': '- { hosts: all, roles: [db] }' },
    [],
    /role 'db' was not found/,
  ],
  [
    'a missing collection',
    { 'site.yml': '- { hosts: all, tasks: [{ our.own.thing: {} }] }' },
    [],
    /site.yml:1: .*our.own.thing/,
  ],
])('init refuses %s with one message', async ([, files, settings, message]) => {
  const cwd = temporaryFolder({ hosts: 'db1', 'site.yml': '- hosts: all', ...files });
  const words = ['init', 'site.yml', '-i', 'hosts', ...settings.flatMap((one) => ['--set', one])];
  const { status, stderr } = await runInProcess(words, { cwd });
  expect(stderr.trim().split('\n')).toEqual([
    expect.stringMatching(message),
    expect.stringContaining('next:'),
  ]);
  expect([status, existsSync(join(cwd, 'blackstart.yaml'))]).toEqual([64, false]);
});

test.for(yamlExamples().filter(({ kind }) => kind === 'playbook'))(
  'the example at $place passes a dry run',
  async ({ text }) => {
    const cwd = temporaryFolder();
    cpSync(join(packageFolder, 'examples/ansible/galera'), cwd, { recursive: true });
    writeFileSync(join(cwd, 'blackstart.yaml'), text);
    const { status, stderr } = await runInProcess(['run', '--dry-run'], { cwd });
    expect(status, stderr).toBe(0);
  },
);
