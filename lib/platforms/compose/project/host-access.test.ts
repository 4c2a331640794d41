import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { literalProject } from '../testing/literal-project.ts';
import { assertNoHostAccess, capabilitiesOf } from './host-access.ts';

const bind = (source: string) => ({ volumes: [{ type: 'bind', source, target: '/x' }] });

test.for([
  [bind('/var/run/docker.sock'), 'the Docker socket'],
  [bind('/run'), 'the folder with the Docker socket'],
  [bind('/'), 'root file system'],
  [bind('/proc'), 'process table'],
  [bind('/dev/null'), 'host devices'],
  [bind('/sys/fs/cgroup'), 'host devices'],
  [{ volumes: [{ type: 'volume', source: 'bound', target: '/x' }] }, 'host devices'],
  [{ secrets: [{ source: 'device' }] }, 'host devices'],
  [{ pid: 'host' }, 'process table'],
  [{ ipc: 'host' }, 'shared memory'],
  [{ devices: [{ source: '/dev/kvm' }] }, 'host devices'],
  [{ deploy: { resources: { reservations: { devices: [{}] } } } }, 'host devices'],
  [{ use_api_socket: true }, 'the Docker socket'],
  [{ network_mode: 'container:production' }, 'outside the project'],
  [{ volumes_from: ['container:production'] }, 'outside the project'],
  [{ security_opt: ['systempaths=unconfined'] }, 'kernel settings'],
  [{ pre_start: [{ pid: 'host' }] }, 'the key pre_start.pid'],
  [{ provider: { type: 'script' } }, 'the key provider'],
] as const)('%j is refused', ([service, message]) => {
  const rest = {
    volumes: { bound: { driver_opts: { type: 'none', o: 'bind', device: '/dev' } } },
    secrets: { device: { file: '/dev/zero' } },
  };
  expect(() => assertNoHostAccess(literalProject({ a: service }, rest), 'compose.yaml')).toThrow(
    message,
  );
});

test('a link to a device is refused, and an ordinary folder is not', () => {
  const folder = temporaryFolder();
  symlinkSync('/dev/null', join(folder, 'link'));
  expect(() => assertNoHostAccess(literalProject({ a: bind(join(folder, 'link')) }), '')).toThrow(
    'host devices',
  );
  expect(() =>
    assertNoHostAccess(literalProject({ a: { ...bind(folder), 'x-own': 1 } }), ''),
  ).not.toThrow();
});

test('capabilities that reach the host are left out', () => {
  expect(capabilitiesOf({ cap_add: ['CAP_SYS_TIME', 'ipc_lock', 'ALL'] })).toEqual({
    granted: ['IPC_LOCK', 'NET_ADMIN', 'NET_BROADCAST', 'NET_RAW'],
    denied: ['SYS_TIME', 'ALL'],
  });
});
