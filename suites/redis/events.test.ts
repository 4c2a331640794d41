import { expect } from 'vitest';
import { passes, test } from '../support/scenario-test.ts';
import { redisInterruptedSync } from './events.ts';

test(
  'faults follow a log line, and a rename on a machine that has just booted',
  passes(redisInterruptedSync),
  ({ history: { events } }) => {
    const [, ofLine, ofRename] = events.of('injected').map(({ sinceEvent }) => sinceEvent);
    const hit = events.of('injection').map(({ machines }) => machines.join());
    const [replica] = hit;
    expect(hit).toEqual([replica, 'redis-1', replica]);
    expect(ofLine).toMatchObject({ machine: 'redis-1', what: expect.stringContaining('BGSAVE') });
    expect(ofRename).toMatchObject({
      machine: replica,
      what: expect.stringMatching(/^\/var\/lib\/redis\/appendonlydir\/.*\.base\.rdb$/),
    });
  },
);
