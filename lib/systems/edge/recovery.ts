import type { Recovery, RecoveryPath } from '../../core/product/recovery.ts';
import { edgeBlockers } from './failover-blockers.ts';
import { addToChecked, readServerLines } from './haproxy/server-lines.ts';
import { EDGE } from './names.ts';

/**
 * A server that is marked DOWN gets no more requests, so one log line is detection, election and
 * failover.
 */
const proxy = (backend: string, system: string): RecoveryPath => {
  const down = new RegExp(`Server ${backend}/\\S+ is DOWN`);
  return { name: 'the proxy', holdsUp: [system], noticed: down, decided: down, moved: down };
};

const KEEPALIVED = 'keepalived.conf(5)';
const HAPROXY = 'https://docs.haproxy.org/2.6/configuration.html#5.2';

/** VRRP moves the virtual IP. Independently, each HAProxy marks servers DOWN by its own checks. */
export const edgeRecovery: Recovery = {
  paths: [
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
  blockers: edgeBlockers,
  timers: [
    {
      matchesKnob: /^advert_int/,
      program: 'keepalived.conf',
      name: 'advert_int',
      way: 'the address',
      advice: {
        values: ['1'],
        risk: 'A VRRP master that is silent for three intervals loses the virtual IP. All machines must have the same value.',
        source: KEEPALIVED,
      },
    },
    {
      matchesKnob: /^preempt_delay/,
      program: 'keepalived.conf',
      name: 'preempt_delay',
      way: 'the address',
    },
    {
      matchesKnob: /^vrrp_script interval/,
      program: 'keepalived.conf',
      name: 'interval',
      section: /^vrrp_script/,
      way: 'the address',
      advice: {
        values: ['2', '1'],
        risk: 'The script runs more often, and has less time if no timeout is set.',
        source: KEEPALIVED,
      },
    },
    {
      matchesKnob: /^vrrp_script fall/,
      program: 'keepalived.conf',
      name: 'fall',
      section: /^vrrp_script/,
      way: 'the address',
      advice: {
        values: ['2'],
        risk: 'Two failed checks in a row move the virtual IP.',
        source: KEEPALIVED,
      },
    },
    {
      matchesKnob: /^vrrp_script weight/,
      program: 'keepalived.conf',
      name: 'weight',
      section: /^vrrp_script/,
      way: 'the address',
      advice: {
        values: ['0'],
        risk: 'If the check fails on all machines, no machine has the virtual IP.',
        source: KEEPALIVED,
      },
    },
    {
      matchesKnob: /^inter$/,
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
      matchesKnob: /^fall/,
      program: 'haproxy.cfg',
      name: 'server fall',
      read: readServerLines,
      way: 'the proxy',
      advice: {
        values: ['3', '2'],
        add: addToChecked('fall'),
        risk: 'A server is marked DOWN after fewer failed checks.',
        source: HAPROXY,
      },
    },
    {
      matchesKnob: /^fall/,
      program: 'haproxy.cfg',
      name: 'server fastinter',
      read: readServerLines,
      way: 'the proxy',
    },
    {
      matchesKnob: /^timeout connect/,
      program: 'haproxy.cfg',
      name: 'timeout connect',
      way: 'the proxy',
    },
    {
      matchesKnob: /^timeout connect/,
      program: 'haproxy.cfg',
      name: 'timeout check',
      way: 'the proxy',
    },
  ],
};
