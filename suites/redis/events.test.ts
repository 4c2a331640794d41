import { expect } from 'vitest';
import { passes, test } from '../support/scenario-test.ts';
import { redisInterruptedSync } from './events.ts';

test(
  'faults follow a log line, and a rename on a machine that has just booted',
  passes(redisInterruptedSync),
  ({ history: { events } }) => {
    // A fault is recorded when it is proven, and the kill may be proven before the pause.
    const byIndex = (one: { index: number }, other: { index: number }) => one.index - other.index;
    const [, ofLine, ofRename] = events
      .of('injected')
      .toSorted(byIndex)
      .map(({ sinceEvent }) => sinceEvent);
    const hit = events
      .of('injection')
      .toSorted(byIndex)
      .map(({ machines }) => machines.join());
    const [replica] = hit;
    expect(hit).toEqual([replica, 'redis-1', replica]);
    expect(ofLine).toMatchObject({ machine: 'redis-1', what: expect.stringContaining('BGSAVE') });
    expect(ofRename).toMatchObject({
      machine: replica,
      what: expect.stringMatching(/^\/var\/lib\/redis\/appendonlydir\/.*\.base\.rdb$/),
    });
  },
);
