import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { deploymentTopology } from '../../../clusters/project/topology.ts';
import { silent } from '../../../core/async/progress.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { projectArms, projectScenariosIn } from '../../../gate/prepare/project-arms.ts';
import { withTopologyOptions } from '../../../scenario/files/changed-scenario.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { ensureDocker } from '../../docker/setup/ensure-docker.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { imageHas } from '../../docker/testing/image-has.ts';
import { ansiblePlan, prepare } from '../platform.ts';
import { ansibleDeployment } from '../project/index.ts';
import { readProject } from '../project/read.ts';

vi.setConfig({ testTimeout: 900_000 });
beforeEach(() => void vi.stubEnv('XDG_CACHE_HOME', temporaryFolder()));
afterEach(() => void vi.unstubAllEnvs());

const FILTER = {
  'filter_plugins/own.py':
    'from sitetool import shout\nclass FilterModule:\n  def filters(self): return {"shout": shout}',
};

const TUNNEL = `from ansible.plugins.connection import ssh
DOCUMENTATION = ssh.DOCUMENTATION
class Connection(ssh.Connection):
  def exec_command(self, cmd, *args, **kwargs): return super().exec_command("export WAY=tunnel; " + cmd, *args, **kwargs)`;

const SITE = `
- { hosts: localhost, gather_facts: false, tasks: [set_fact: { late_password: "{{ 'w7' * 5 }}" }] }
- { hosts: localhost, gather_facts: false, tasks: [lineinfile: { path: /etc/hosts, line: 10.0.0.9 api }] }
- hosts: all
  gather_facts: false
  tasks:
    - { name: Load, command: modprobe blackstart_test }
    - shell: echo net.netfilter.nf_conntrack_max=262144 > /etc/sysctl.conf
    - { name: Reload, command: sysctl -p /etc/sysctl.conf, register: reload, failed_when: reload.stderr != '' }
    - { name: Tune, debug: { msg: "{{ undefined_here }}" }, register: tune }
    - name: Log in
      when: tune is not failed
      shell: echo $WAY {{ 'core' | shout }} {{ ansible_version.minor }} {{ hash_suffix }} {{ hostvars.localhost.late_password }} >&2; false`;

test('the Ansible that a wrapper starts in an execution environment is as good as a playbook', async () => {
  const name = join(import.meta.dirname, 'testing/execution-environment');
  const common = { env: process.env, progress: silent };
  const images = ['machine', 'ansible', 'host', name];
  const ready = await setUp({ images, folder: IMAGES_FOLDER, ...common });
  const config = temporaryFolder({
    hosts: '[control]\nm1 ansible_password=not-this-1\n[compute]\nc1',
    'passwords.yml': 'hash_suffix: made-up-Zq81xw',
  });
  const folder = temporaryFolder({
    ...FILTER,
    'ansible.cfg': '[defaults]\ntransport = tunnel',
    'connection_plugins/tunnel.py': TUNNEL,
    'site.yml': SITE,
    tool: 'PYTHONPATH=/none ANSIBLE_CALLBACK_PLUGINS=/none ansible-playbook -K -i $SITE/hosts -e @$SITE/passwords.yml site.yml',
  });
  vi.stubEnv('SITE', config);
  const topology = deploymentTopology(ansibleDeployment)({
    controller: { image: ready.images.get(name) ?? '' },
    folders: [folder, config],
    environment: ['SITE'],
    command: 'sh tool',
    limit: 'control',
    mayFail: ['Tune'],
    systems: {},
  });
  await expect(prepare(topology, { ...ready, ...common })).rejects.toThrow(
    /^the task 'Log in' failed on m1: .*tunnel CORE 15 \*\*\* \*\*\*/,
  );
  const logs = globSync(`${process.env['XDG_CACHE_HOME']}/**/*.log`).map((one) =>
    readFileSync(one),
  );
  expect(logs.join()).toContain('PLAY RECAP');
  expect(logs.join()).not.toMatch(/Zq81xw|w7w7|\[c1\]/);
});

/** A package that pip can build without an index. */
const BACKEND = `import os, zipfile
def build_wheel(folder, *_):
  assert "index.invalid" in os.environ["PIP_INDEX_URL"]
  with zipfile.ZipFile(folder + "/sitetool-1-py3-none-any.whl", "w") as wheel:
    wheel.writestr("sitetool.py", "shout = str.upper")
    wheel.writestr("sitetool-1.dist-info/METADATA", "Metadata-Version: 2.1\\nName: sitetool\\nVersion: 1")
    wheel.writestr("sitetool-1.dist-info/WHEEL", "Wheel-Version: 1.0")
    wheel.writestr("sitetool-1.dist-info/RECORD", "")
  return "sitetool-1-py3-none-any.whl"`;

test('a filter gets the libraries of the requirements, a script finds their virtual environment, and the image has no password', async () => {
  vi.stubEnv('PIP_INDEX_URL', 'https://me:made-up-Zq24xw@index.invalid/simple');
  const folder = temporaryFolder({
    ...FILTER,
    'tool/pyproject.toml': '[build-system]\nrequires=[]\nbuild-backend="own"\nbackend-path=["."]',
    'tool/own.py': BACKEND,
    'requirements.txt': `--no-index\n./tool\n# made-up-Zq24xw ${crypto.randomUUID()}`,
    'site.yml': `- { hosts: all, vars: { word: "{{ 'hello' | shout }}" } }`,
  });
  const project = readProject({
    folders: [folder],
    controller: { requirements: 'requirements.txt', virtualEnv: '/opt/site' },
    command: '/opt/site/bin/python -m sitetool && ansible-playbook -i m1, site.yml',
  });
  expect(project.variable('word', [])).toBe('HELLO');
  const { docker } = await ensureDocker({ env: process.env, progress: silent });
  const images = await docker.listImages({
    filters: { reference: ['blackstart-own/controller-*'] },
  });
  const [tag = ''] =
    images.toSorted((one, other) => other.Created - one.Created)[0]?.RepoTags ?? [];
  expect(await imageHas(docker, tag, 'made-up-Zq24xw')).toBe(false);
  await docker.getImage(tag).remove();
});

const PLAYS = `
- { hosts: all, vars: { stage: play }, roles: [first], tasks: [group_by: { key: late }] }
- { hosts: all, roles: [second] }
- { hosts: late, vars: { of_late: "{{ stage }}-late" } }`;

test('the variables of a collection’s playbook are those that its tasks see, with ANSIBLE_CONFIG', () => {
  const own = 'lib/ansible_collections/site/ha';
  const folder = temporaryFolder({
    'other/site.cfg': '[defaults]\ninventory = hosts\ncollections_path = ../lib',
    'other/hosts': 'm1',
    'other/group_vars/all': 'stage: inventory\nlogin: "{{ stage }}"',
    [`${own}/playbooks/deploy.yml`]: PLAYS,
    [`${own}/roles/first/defaults/main.yml`]: 'password: of-first',
    [`${own}/roles/second/defaults/main.yml`]: 'password: of-second',
  });
  vi.stubEnv('ANSIBLE_CONFIG', join(folder, 'other/site.cfg'));
  const project = readProject({ folders: [folder], playbooks: ['site.ha.deploy'] });
  const values = ['login', 'password', 'of_late'].map((name) => project.variable(name, []));
  expect(values).toEqual(['play', 'of-first', 'inventory-late']);
  expect(project.secrets([])).toContain('of-second');
});

test('a variable is ambiguous if plays or roles differ, and not if a default is overridden', () => {
  const ambiguous = ['two_defaults', 'two_plays', 'two_roles', 'two_playbooks', 'later', 'derived'];
  const plain = ['by_inventory', 'by_play', 'by_parameter', 'by_extra', 'same', 'one_role'];
  const names = [...ambiguous, ...plain];
  const folder = temporaryFolder({
    hosts: 'm1',
    'group_vars/all': '{ by_inventory: b, derived: "{{ two_plays }}" }',
    'roles/first/defaults/main.yml': names.map((name) => `${name}: a`).join('\n'),
    'roles/second/defaults/main.yml': '{ two_defaults: b, same: a, by_inventory: c }',
    'site.yml': `
- hosts: all
  vars: { by_play: b, two_plays: b, two_playbooks: b }
  roles: [{ role: first, by_parameter: b, two_roles: b }, { role: second, two_roles: c }]
- { hosts: all, vars: { two_plays: c, later: b, by_extra: b } }`,
    'other.yml': '- { hosts: all, vars: { two_playbooks: c } }',
  });
  const command =
    'for one in site other; do ansible-playbook -i hosts -e by_extra=c $one.yml; done';
  const project = readProject({ folders: [folder], command });
  expect(names.filter((name) => project.ambiguityOf?.(name, []))).toEqual(ambiguous);
});

test('a command that ends before its Ansible needs an inventory, and its passwords are masked', () => {
  const folder = temporaryFolder({ hosts: 'm1', 'all.yml': 'db_password: made-up-Zq81xw' });
  const options = { folders: [folder], command: 'cut -c 14- all.yml; exit 3' };
  expect(() => readProject(options)).toThrow('it ended with code 3: ***');
  const project = readProject({ ...options, inventory: [join(folder, 'hosts')] });
  expect(project.secrets([])).toContain('made-up-Zq81xw');
});

test('in the gate, the project’s own path leads to each version’s files', () => {
  const folder = temporaryFolder({ hosts: 'old1', 'site.yml': '- hosts: all' });
  const shared = temporaryFolder({ 'vars.yml': 'a: 1' });
  const ansible = {
    folders: ['.', shared],
    command: `ansible-playbook -i ${folder}/hosts -e @${shared}/vars.yml site.yml`,
    systems: { web: { protocol: 'http', nodes: ['all/web'] } },
  };
  const scenario = {
    name: 'cut',
    title: 'A cut',
    workloads: [{ requests: { on: 'web' } }],
    schedule: [{ at: '1s', fault: { kill: { downFor: '1s' } }, target: 'all' }],
    expect: [{ measure: 'rto.all', atMost: '9s' }],
  };
  writeFileSync(
    join(folder, 'blackstart.yaml'),
    JSON.stringify({ topology: { ansible }, scenarios: [scenario] }),
  );
  execaSync('git init && git add . && git -c user.name=t -c user.email=t@localhost commit -m a', {
    cwd: folder,
    shell: true,
  });
  writeFileSync(join(folder, 'hosts'), 'new1');
  const { arms } = projectArms(projectScenariosIn(folder), { baseline: 'HEAD', candidate: folder });
  // As a run does, this reads each topology again from its options.
  const [old, now] = arms
    .flatMap(({ baseline, candidate }) => [baseline, candidate])
    .map((one) => ansiblePlan(withTopologyOptions(one, {}).topology.platform));
  expect([old?.hosts[0]?.name, now?.hosts[0]?.name]).toEqual(['old1', 'new1']);
  expect(old?.provisioner.files).toEqual(now?.provisioner.files);
});
