import { expect, test } from 'vitest';
import { HarnessError } from '../../core/errors/errors.ts';
import { virtualClock } from '../../simulation/virtual-clock.ts';
import type { ProductDefinition } from './definition.ts';
import { withStartupChecks } from './startup-checks.ts';

const node = { name: 'mine-1', address: '127.0.0.1' };
const whole = () => ({ full: true, detail: 'whatever they say' });
const readsWrongly = async () => {
  const answer: { readonly leader?: { readonly id: string } } = {};
  return { role: (answer as Required<typeof answer>).leader.id === '1' ? 'primary' : 'replica' };
};

/** Polls every 100 ms for this long, and continues after errors. */
async function lookFor(ms: number, look: ProductDefinition['look']) {
  const clock = virtualClock();
  const told: string[] = [];
  const progress = (line: string) => told.push(line);
  const forming = withStartupChecks({ name: 'mine', look }, whole, { clock, progress });
  let thrown: unknown;
  await clock.run(async () => {
    while (clock.now() < ms && !(thrown instanceof HarnessError)) {
      thrown = await forming.look(node, [node], new AbortController().signal).then(
        () => undefined,
        (error: unknown) => error,
      );
      await clock.sleep(100);
    }
  });
  return { told, thrown, after: clock.now(), full: forming.redundancy(new Map()).full };
}

test('a TypeError in `look` is reported at once, and aborts startup if it persists', async () => {
  const soon = await lookFor(200, readsWrongly as ProductDefinition['look']);
  const words = /^mine: its look failed.*: Cannot read properties of undefined \(reading 'id'\)$/;
  expect(soon).toMatchObject({ told: [expect.stringMatching(words)], full: false });
  expect(soon.thrown).not.toBeInstanceOf(HarnessError);
  const { told, thrown, after } = await lookFor(60_000, readsWrongly as ProductDefinition['look']);
  expect(told).toHaveLength(1);
  expect(thrown).toMatchObject({ code: 'USAGE', message: expect.stringMatching(words) });
  expect(after).toBeLessThan(11_000);
});

test('startup waits for a node that does not respond yet', async () => {
  const look = async () => {
    throw new TypeError('fetch failed', { cause: new Error('connect ECONNREFUSED') });
  };
  const { told, thrown, full } = await lookFor(30_000, look);
  expect(told).toEqual([]);
  expect(thrown).toMatchObject({ message: 'fetch failed' });
  expect(full).toBe(true);
});

test('the cluster forms if the response can eventually be read', async () => {
  let looks = 0;
  const look = async () => {
    looks += 1;
    return looks < 50 ? readsWrongly().then(() => ({})) : {};
  };
  expect(await lookFor(30_000, look)).toMatchObject({ thrown: undefined, full: true });
});
