import { expect } from 'vitest';
import { addressOwners } from '../support/pacemaker.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  pacemakerCorosyncDies,
  pacemakerFenceLoop,
  pacemakerOneReturns,
  pacemakerStrictMonitor,
  pacemakerUnmonitored,
} from './basic.ts';

test(
  'without a monitor, a crashed service is not restarted',
  fails(pacemakerUnmonitored, ['rto.all']),
);

test(
  'a monitor that is too strict moves a service that was only slow',
  fails(pacemakerStrictMonitor, ['rto.all']),
  (report) => expect(addressOwners(report, 'in the end')).toEqual(['node-2']),
);

test(
  'resources keep running after Corosync crashes, and without fencing they are started a second time',
  fails(pacemakerCorosyncDies, ['two-primaries']),
  (report) => expect(addressOwners(report, 'in the end')).toEqual(['node-1', 'node-2']),
);

test(
  'without wait_for_all, a fenced node reboots and fences its peer',
  fails(pacemakerFenceLoop, ['fenced']),
  ({ history: { events } }) => {
    const fences = events.of('fence');
    const wasBack = (machine: string, at: number) =>
      fences.some((one) => one.power === 'on' && one.machine === machine && one.t < at);
    expect(fences.filter(({ by, orderedAt }) => wasBack(by, orderedAt))).not.toEqual([]);
  },
);

test(
  'in a two-node cluster, a node that returns alone starts nothing until it has seen the other',
  passes(pacemakerOneReturns),
  ({ history: { events } }) => {
    const alone = events.of('observation').filter(({ state: { sees } }) => sees === 1);
    expect(alone.length).toBeGreaterThan(10);
    expect(new Set(alone.map(({ role }) => role))).toEqual(new Set(['none']));
  },
);
