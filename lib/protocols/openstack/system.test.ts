import { execaSync } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { formOf } from '../../clusters/project/form.ts';
import { monotonicClock as clock } from '../../core/async/clock.ts';
import { LoginRefused } from '../members.ts';
import { firstOf } from '../servers.ts';
import type { OpenstackOptions } from './options.ts';
import { openstack } from './protocol.ts';
import { openstackSystem } from './system.ts';
import {
  type LiteralCloud,
  literalCloud,
  machine,
  skippingClock,
} from './testing/literal-cloud.ts';

const PASSWORD = { password: 'right' };
const CLIENT = { clock, clientIndex: 0, timeoutMs: 5_000, settings: {} };
const FILE = { loginFile: 'openrc' };

async function formed(cloud: LiteralCloud, options: Partial<OpenstackOptions> = PASSWORD) {
  const { members, requests } = await literalCloud(cloud);
  const system = openstackSystem(members, { protocol: 'openstack', nodes: [], ...options });
  const logIn = async () => system.logIn?.(firstOf(members.nodes), machine);
  await logIn();
  await system.inspect?.([machine]);
  /** Resolves to the requests of a client that creates project 7. */
  const add = async () => {
    const before = requests.length;
    await using client = system.dataModels['set']?.open([machine], CLIENT);
    expect(await client?.invoke({ f: 'add', value: 7 })).toMatchObject({ type: 'ok' });
    return requests.slice(before);
  };
  return { system, add, logIn, requests };
}

const catalogue = [
  'identity public One https://cloud.example:5000',
  'identity internal One http://ctl1:5000/v2.0',
  'identity internal Two http://controller/identity/',
];

test('a client logs in at the URL of its file, and works at the endpoint of its interface and region', async () => {
  const files = {
    openrc:
      'OS_PASSWORD=right\nOS_AUTH_URL=http://api.test:5000/v3/\nOS_INTERFACE=internalURL\nOS_REGION_NAME=Two',
    '/etc/hosts': '10.0.0.100 vip controller',
  };
  const { add } = await formed({ catalogue, files }, FILE);
  expect(await add()).toEqual([
    'POST api.test:5000/v3/auth/tokens',
    'POST controller/identity/v3/projects',
  ]);
});

test('without a catalogue, clients use the node, which may serve below /identity', async () => {
  const { add } = await formed({
    answer: (request) => (request.includes('/identity/') ? undefined : [404]),
  });
  expect(await add()).toContain('POST ctl1:5000/identity/v3/projects');
});

test.for([
  [
    {},
    'the public endpoint of identity in the catalogue is https://cloud.example:5000, which is outside the run',
  ],
  [
    { region: 'Two' },
    'expected the public endpoint of identity in Two in the catalogue, found public in One',
  ],
  [
    { authUrl: 'http://login.example/v3' },
    'the URL for logins is http://login.example/v3, which is outside the run',
  ],
  [{ password: 'wrong' }, 'Keystone refuses the user admin: the password'],
  [{ loginFile: 'gone' }, 'gone is neither in the project nor on a node'],
  [{ loginFile: 'clouds.yaml', cloud: 'b' }, "clouds.yaml has no cloud 'b', only a"],
] as const)('%j gets a message with the cause', async ([options, message]) => {
  const files = { 'clouds.yaml': 'clouds: { a: {} }' };
  await expect(formed({ catalogue, files }, { ...PASSWORD, ...options })).rejects.toThrow(message);
});

test('a node that lists its versions and can no longer issue a token is unhealthy', async () => {
  let hasKeys = true;
  const { system } = await formed({
    answer: (request) => (hasKeys || request.startsWith('GET') ? undefined : [500]),
  });
  const { check } = firstOf((await system.healthChecks?.([machine], [])) ?? []);
  expect(await check(0)).toBeUndefined();
  hasKeys = false;
  expect(await check(0)).toEqual({ problem: expect.stringContaining('a login gets status 500') });
});

test('a login that hangs after a fault is a result of the run, and no error', async () => {
  const { system } = await formed({
    answer: (request) => {
      if (vi.isFakeTimers() && request.startsWith('POST')) vi.advanceTimersByTime(60_000);
      return undefined;
    },
  });
  const { check } = firstOf((await system.healthChecks?.([machine], [])) ?? []);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'hrtime'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  expect(await check(0)).toEqual({ problem: expect.stringMatching(/a login.*no answer within/) });
  await using watcher = system.watch(machine, [machine]);
  expect((await watcher.observe()).state).toMatchObject({ database: 'no answer' });
  for (const name of ['set', 'requests', 'held-tokens']) {
    await using client = system.dataModels[name]?.open([machine], CLIENT);
    expect(await client?.invoke({ f: 'add', value: 7 })).toHaveProperty('error');
  }
  // The run records this as a node that cannot be read.
  await expect(system.dataModels['set']?.readAll?.(machine)).rejects.toThrow(/returns its data/);
});

test('the token checks ask one node after the other', async () => {
  const { system, requests } = await formed({});
  const checks = (await system.healthChecks?.([machine], [])) ?? [];
  await Promise.all(checks.map(({ check }) => check(0)));
  expect(requests.slice(-4).map((one) => one.split(':')[0])).toEqual([
    'POST ctl1',
    'GET ctl2',
    'POST ctl2',
    'GET ctl1',
  ]);
});

const DIFFER = {
  problem: 'ctl2 refuses a valid token of ctl1; compare their Fernet keys',
  code: 'refused-token',
};

test.for([
  ['ctl2 has other keys', 'GET ctl2', DIFFER],
  ['no node allows padding', 'GET', undefined],
] as const)('the token check behind a shared cache, if %s', async ([, refusing, found]) => {
  const cached = new Set(['undefined', 'token']);
  const { system } = await formed({
    answer: (request, _, token) =>
      request.startsWith(refusing) && !cached.has(token) ? [401] : void cached.add(token),
  });
  const { check } = firstOf((await system.healthChecks?.([machine], [])) ?? []);
  expect([await check(0), await check(0)]).toEqual([found, found]);
});

test.for([
  ['all nodes have dropped its key', /^old=/, expect.stringContaining('its Fernet key is gone')],
  ['it has expired', /^old/, undefined],
  ['no node allows padding', /=/, undefined],
] as const)('the check of the token from before the faults, if %s', async ([, refused, found]) => {
  const cloud = { token: 'old' };
  const { system } = await formed(cloud);
  const { check } = firstOf((await system.healthChecks?.([machine], [])) ?? []);
  expect(await check(0)).toBeUndefined();
  Object.assign(cloud, {
    token: 'new',
    answer: (_: string, __: string, token: string) => (refused.test(token) ? [401] : undefined),
  });
  expect((await check(0))?.problem).toEqual(found);
});

test.for([
  ['api.test', { type: 'ok', machine: 'api.test' }],
  [
    'far.example',
    { error: { code: 'RUN_LIMIT', message: expect.stringContaining('outside the run') } },
  ],
] as const)(
  'a running client follows a rollout that moves Keystone to %s',
  async ([host, outcome]) => {
    const openrcFor = (name: string) => `OS_PASSWORD=right\nOS_AUTH_URL=http://${name}`;
    const cloud = {
      catalogue: ['identity public One http://10.0.0.100'],
      files: { openrc: openrcFor('10.0.0.100') },
    };
    const { system, add } = await formed(cloud, FILE);
    await using client = system.dataModels['set']?.open([machine], CLIENT);
    const invoke = () => client?.invoke({ f: 'add', value: 1 });
    expect(await invoke()).toMatchObject({ machine: '10.0.0.100' });
    cloud.catalogue = [`identity public One http://${host}`];
    cloud.files.openrc = openrcFor(host);
    await system.watch(machine, [machine]).observe();
    await expect.poll(invoke, { timeout: 10_000 }).toMatchObject(outcome);
    if ('type' in outcome) expect(await add()).toContain('POST api.test/v3/auth/tokens');
  },
);

test('a node that moves below /identity is found again', async () => {
  let prefix = '/';
  const { system } = await formed({
    answer: (request) => (request.includes(prefix) ? undefined : [404]),
  });
  prefix = '/identity/';
  const { observe } = system.watch(machine, [machine]);
  await expect.poll(observe, { timeout: 10_000 }).toMatchObject({ reachable: true });
});

test.for([
  ['POST', 500, 'STAYS_DOWN'],
  ['GET', 500, 'STAYS_DOWN'],
  ['POST', 0, 'STAYS_DOWN'],
  ['GET', 0, 'TIMEOUT'],
  ['POST', 401, 'LOGIN_REFUSED'],
  ['POST', 504, 'TIMEOUT'],
] as const)(
  'a Keystone that answers each %s with %i ends the run with %s',
  async ([method, status, code]) => {
    const { members } = await literalCloud({
      answer: (request) => (request.startsWith(method) ? [status] : undefined),
    });
    const system = openstackSystem(members, { protocol: 'openstack', nodes: [], ...PASSWORD });
    const form = formOf(
      { members: { ...members, nodes: members.nodes.slice(1) }, protocol: openstack, system },
      1_000,
    );
    await expect(
      form([{ ...machine, services: [] }], { clock: skippingClock(), progress: String }),
    ).rejects.toMatchObject({
      code,
      message: expect.stringContaining(status ? `status ${status}` : 'hang up'),
    });
  },
);

test('the login file is read again after a refusal', async () => {
  const files = { openrc: 'OS_PASSWORD=right\nOS_USERNAME=old' };
  const { logIn } = await formed(
    {
      files,
      answer: (_, body) =>
        body.includes('"old"') && !files.openrc.includes('old') ? [401] : undefined,
    },
    FILE,
  );
  files.openrc = 'OS_PASSWORD=right';
  await expect(logIn()).rejects.toThrow(LoginRefused);
  await logIn();
});

test('a proxy may end TLS, and its certificate is checked against cacert and the name in the URL', async () => {
  const command =
    'req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=api.test -keyout -';
  const pem = execaSync('openssl', command.split(' ')).stdout;
  const form = (host: string, line: string) =>
    formed(
      {
        certificate: { key: pem, cert: pem },
        catalogue: [`identity public One https://${host}`],
        files: { openrc: `OS_PASSWORD=right\n${line}`, '/ca.pem': pem },
      },
      FILE,
    );
  await (await form('api.test', 'OS_CACERT=/ca.pem')).add();
  await (await form('10.0.0.100', 'OS_INSECURE=true')).add();
  await expect(form('api.test', '')).rejects.toThrow(
    'a login at https://api.test/ fails: self-signed',
  );
  await expect(form('10.0.0.100', 'OS_CACERT=/ca.pem')).rejects.toThrow('does not match');
});

test('the final read waits for a database that lags, and ignores other projects', async () => {
  const lists = [['blackstart-project-old'], ['blackstart-project-old', 'blackstart-project-7']];
  const { system, add } = await formed({
    answer: (request) =>
      request.includes('domain_id=corp')
        ? [200, { projects: lists.shift()?.map((name) => ({ name })) }]
        : undefined,
  });
  await add();
  expect(await system.dataModels['set']?.readAll?.(machine)).toEqual([7]);
});
