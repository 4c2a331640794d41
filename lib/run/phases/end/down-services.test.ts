import { expect, test } from 'vitest';
import { monotonicClock as clock } from '../../../core/async/clock.ts';
import type { Service, ServiceState } from '../../../core/cluster/service.ts';
import { startTimeline } from '../../../core/history/timeline.ts';
import type { Fencing } from '../../../core/model/fencing.ts';
import type { Observation } from '../../../core/model/system.ts';
import type { Observer } from '../observer.ts';
import { downAmong } from './down-services.ts';

const running: ServiceState = { running: true, pid: 7, exitCode: undefined, outOfMemory: false };
const output = (role: Observation['role'], reachable = true): Observation => ({
  reachable,
  role,
  members: [],
  state: {},
});

/** Node a was never restarted, but the observer has found it down. Node b is its peer. */
async function statesOf(a: Observation, b: Observation, fencing?: Fencing) {
  const service = {
    machine: 'a',
    name: 'db',
    system: 'db',
    state: async () => running,
    lastLines: async () => [],
  } as Partial<Service> as Service;
  const observer = {
    system: 'db',
    latest: new Map(Object.entries({ a, b })),
    downSince: () => clock.now(),
  } as Partial<Observer> as Observer;
  const options = { clock, timeline: startTimeline(clock), observers: [observer], fencing };
  return (await downAmong(new Map([[service, running]]), options)).map(({ state }) => state);
}

test('a process that was never restarted is down if it does not respond', async () => {
  expect(await statesOf(output('none', false), output('primary'))).toEqual(['silent']);
});

test('a node that has lost its role is down only if no node is primary', async () => {
  expect(await statesOf(output('none'), output('none'))).toEqual(['no-primary']);
  expect(await statesOf(output('none'), output('primary'))).toEqual([]);
});

test('a node that has left its cluster is down, even if the others have a primary', async () => {
  const left = { ...output('none'), outside: 'Group Replication was OFFLINE' };
  expect(await statesOf(left, output('primary'))).toEqual(['no-primary']);
});

test('a node that the cluster keeps fenced does not count as down', async () => {
  const fencing = { keepsOff: () => true } as Partial<Fencing> as Fencing;
  expect(await statesOf(output('none', false), output('primary'), fencing)).toEqual([]);
});
