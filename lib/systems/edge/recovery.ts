import type { Recovery, RecoveryWay } from '../../core/recovery.ts';
import { EDGE } from './names.ts';
import { edgeObstacles } from './obstacles.ts';
import { addToChecked, readServerLines } from './server-lines.ts';

/** A server that is down gets no more requests: that is decided and done in one line. */
const proxy = (backend: string, system: string): RecoveryWay => {
  const down = new RegExp(`Server ${backend}/\\S+ is DOWN`);
  return { name: 'the proxy', holdsUp: [system], noticed: down, decided: down, moved: down };
};

const KEEPALIVED = 'keepalived.conf(5)';
const HAPROXY = 'https://docs.haproxy.org/2.6/configuration.html#5.2';

/** The address moves by VRRP; beside that each HAProxy gives servers up by its own checks. */
export const edgeRecovery: Recovery = {
  ways: [
    {
      name: 'the address',
      holdsUp: [EDGE, 'galera', 'keystone'],
      noticed: /Receive advertisement timeout|received priority 0|Entering FAULT STATE/,
      decided: /Entering MASTER STATE/,
      moved: /setting VIPs/,
    },
    proxy('web', EDGE),
    proxy('database', 'galera'),
    proxy('keystone', 'keystone'),
  ],
  obstacles: edgeObstacles,
  timers: [
    {
      owns: /^advert_int/,
      program: 'keepalived.conf',
      name: 'advert_int',
      way: 'the address',
      advice: {
        values: ['1'],
        risk: 'A holder that is silent for three intervals loses the address. All machines must have the same value.',
        source: KEEPALIVED,
      },
    },
    {
      owns: /^preempt_delay/,
      program: 'keepalived.conf',
      name: 'preempt_delay',
      way: 'the address',
    },
    {
      owns: /^vrrp_script interval/,
      program: 'keepalived.conf',
      name: 'interval',
      section: /^vrrp_script/,
      way: 'the address',
      advice: {
        values: ['2', '1'],
        risk: 'The script runs more often, and has less time where no timeout is set.',
        source: KEEPALIVED,
      },
    },
    {
      owns: /^vrrp_script fall/,
      program: 'keepalived.conf',
      name: 'fall',
      section: /^vrrp_script/,
      way: 'the address',
      advice: {
        values: ['2'],
        risk: 'Two failed checks in a row move the address.',
        source: KEEPALIVED,
      },
    },
    {
      owns: /^vrrp_script weight/,
      program: 'keepalived.conf',
      name: 'weight',
      section: /^vrrp_script/,
      way: 'the address',
      advice: {
        values: ['0'],
        risk: 'Where the check fails on all machines, nobody has the address.',
        source: KEEPALIVED,
      },
    },
    {
      owns: /^inter$/,
      program: 'haproxy.cfg',
      name: 'server inter',
      read: readServerLines,
      way: 'the proxy',
      advice: {
        values: ['2s', '1s'],
        add: addToChecked('inter'),
        risk: 'Every server is checked more often by every proxy.',
        source: HAPROXY,
      },
    },
    {
      owns: /^fall/,
      program: 'haproxy.cfg',
      name: 'server fall',
      read: readServerLines,
      way: 'the proxy',
      advice: {
        values: ['3', '2'],
        add: addToChecked('fall'),
        risk: 'A server is taken out after fewer failed checks.',
        source: HAPROXY,
      },
    },
    {
      owns: /^fall/,
      program: 'haproxy.cfg',
      name: 'server fastinter',
      read: readServerLines,
      way: 'the proxy',
    },
    { owns: /^timeout connect/, program: 'haproxy.cfg', name: 'timeout connect', way: 'the proxy' },
    { owns: /^timeout connect/, program: 'haproxy.cfg', name: 'timeout check', way: 'the proxy' },
  ],
};
