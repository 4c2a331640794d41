import { expect, test } from 'vitest';
import { parseState } from './state.ts';

test('a first boot wants what ran, and holds back what is enabled and never ran', () => {
  const units = [
    'Id=db.service ActiveState=active UnitFileState=disabled',
    'Id=db.socket ActiveState=inactive UnitFileState=enabled',
    'Id=once.service ActiveState=inactive UnitFileState=enabled Type=oneshot ExecMainStartTimestampMonotonic=7',
    'Id=managed.service ActiveState=active DropInPaths=/run/systemd/system/managed.service.d/50-pacemaker.conf',
    'Id=ldconfig.service ActiveState=active SubState=exited',
    'Id=loop.service ActiveState=activating NRestarts=9',
  ];
  const sockets = ['0: 00000000:0CEA 00000000:0000 0A', '1: 00000000:A001 00000000:0000 0A'];
  const text = [
    units.join('\n\n').replaceAll(' ', '\n'),
    sockets.join('\n'),
    'net/ipv4/ip_forward:1',
    '',
    '/dev/loop7 / ext4\n/dev/vda /skew ext4\n/dev/sdb1 /srv xfs\n/dev/nvme0n1 /opt ext4',
  ].join('\n===\n');
  expect(parseState('db1', text)).toMatchObject({
    active: ['db.service', 'ldconfig.service', 'managed.service'],
    oneOff: ['ldconfig.service'],
    wanted: ['db.service', 'ldconfig.service'],
    skipped: ['db.socket'],
    failed: ['loop.service'],
    mounts: ['/srv', '/opt'],
    ports: [3306],
    sysctls: ['net.ipv4.ip_forward=1'],
  });
});

test.for([
  ['ceph-osd', []],
  ['redis-server', [7000]],
] as const)('of %s at port 7000, a boot must bring back %j', ([program, ports]) => {
  const sockets = '   0: 00000000:1B58 00000000:0000 0A 0:0 0:0 0 0 0 70\n';
  const owners = `/proc/7/fd:socket:[70]\n/proc/7/comm:${program}\n`;
  expect(parseState('a', ['', sockets, '', owners].join('===\n')).ports).toEqual(ports);
});
