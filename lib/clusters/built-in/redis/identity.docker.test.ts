import { expect, test } from 'vitest';
import {
  afterRecovery,
  chaos,
  exec,
  machine,
  nothingLost,
  redisSentinel,
  replace,
  runScenario,
  service,
  set,
} from '../../../index.ts';

test('the sentinel of a replaced machine is a new voter, and the others still count the old one', async () => {
  const ask = (number: number, ...words: string[]) =>
    afterRecovery(
      exec({ command: ['redis-cli', '-p', '26379', ...words] }),
      service('sentinel', machine(number)),
    );
  const scenario = chaos('redis-new-sentinel', {
    title: 'A machine with a sentinel is replaced',
    topology: redisSentinel(),
    workloads: [set({ on: 'redis', ratePerSecond: 10 })],
    schedule: [
      // With its old disk, it is the same voter at another address.
      afterRecovery(replace({ offFor: 1_000, address: 'new', disk: 'moved' }), machine(3)),
      afterRecovery(replace({ offFor: 1_000, address: 'new' }), machine(3)),
      ask(2, 'info', 'sentinel'),
      ask(3, 'info', 'sentinel'),
    ],
    expect: [nothingLost],
    waivers: [{ measure: 'missed-load', reason: 'It replaces a replica, and tests no failover.' }],
    timing: { steadyMs: 1_000, stabilityMs: 1_000 },
  });
  const { history, verdict } = (await runScenario(scenario)).report;
  const voters = JSON.stringify([
    ...history.events.of('injected'),
    ...history.events.of('healed'),
  ]).match(/sentinels=\d/g);
  expect(voters, verdict.because).toEqual(['sentinels=4', 'sentinels=3']);
  expect(verdict.kind, verdict.because).toBe('pass');
});
