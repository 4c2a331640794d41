import { expect } from 'vitest';
import { fails, test } from '../support/scenario-test.ts';
import { pacemakerBroker } from './broker.ts';

test(
  'the rabbitmq-cluster agent loses every confirmed message after all nodes were off',
  fails(pacemakerBroker, ['lost-writes']),
  ({ history: { events } }) => {
    // The restart at the end of the run wipes the queue again, so only the reads before it show the
    // power cut.
    const cutAt = events.of('injected')[0]?.t ?? 0;
    const before = [...events.operations('set')].filter(
      ({ outcome, settledAt }) => outcome === 'ok' && settledAt < cutAt,
    );
    const left = events.of('final-read').find(({ pass }) => pass === 'live')?.elements ?? [];
    expect(Math.min(before.length, left.length)).toBeGreaterThan(0);
    expect(before.filter(({ id }) => left.includes(id))).toEqual([]);
  },
);
