import { expect, test } from 'vitest';
import type { SettingsSearch } from '../discovery.ts';
import { firstOf } from '../servers.ts';
import { findSettings } from './find-settings.ts';
import { filesOf, literalCloud, machine } from './testing/literal-cloud.ts';

async function find(
  files: Record<string, string>,
  attempt: SettingsSearch['attempt'] = async () => undefined,
) {
  const { members } = await literalCloud({
    catalogue: ['compute public One url', 'image public One url'],
  });
  const server = { ...firstOf(members.nodes), service: '', spoken: '' };
  return findSettings({
    node: {
      server,
      members,
      login: {},
      inRun: machine,
      endpoint: members.endpointOf(server, machine),
    },
    files: filesOf(files),
    credential: () => 'right',
    logins: async function* () {
      yield [{ key: 'password', value: '$admin' }];
    },
    tlsLine: async () => ({ key: 'tls', value: 'ca' }),
    attempt,
  });
}

test('init takes the file of an administrator with a project, and else a variable', async () => {
  const stale = { openrc: 'OS_USERNAME=admin\nOS_PASSWORD=old' };
  const files = {
    ...stale,
    'demo-openrc': 'OS_USERNAME=demo\nOS_PASSWORD=right',
    'admin-openrc-system.sh': 'OS_USERNAME=admin\nOS_PASSWORD=right\nOS_SYSTEM_SCOPE=all',
    'admin-openrc.sh': 'OS_USERNAME=admin\nOS_PASSWORD=right',
  };
  expect((await find(files)).lines).toEqual([{ key: 'loginFile', value: 'admin-openrc.sh' }]);
  expect((await find(stale)).lines).toEqual([{ key: 'password', value: '$admin' }]);
});

test('init falls back to the internal endpoints, and proposes only the workloads that succeed', async () => {
  const found = await find({}, async (lines, workload) => {
    const lacks = (key: string) => lines.every((one) => one.key !== key);
    if (lacks('interface')) return 'in the catalogue, outside the run';
    if (lacks('tls')) return 'self-signed certificate';
    return workload === 'servers' ? 'ERROR' : undefined;
  });
  expect(found).toMatchObject({
    lines: [{ key: 'password' }, { value: 'internal' }, { key: 'tls' }],
    furtherLoads: [{ workload: 'held-tokens' }, { workload: 'images' }],
    warnings: ['the scenarios lack the workload servers: ERROR'],
  });
});

test('public endpoints that a run reaches stay in use, although they fail', async () => {
  const problem = 'a login at http://10.0.0.100/ fails: 503';
  const found = await find({}, async (lines) =>
    lines.some(({ key }) => key === 'interface') ? undefined : problem,
  );
  expect(found).toMatchObject({ lines: [{ key: 'password' }], problem });
});
