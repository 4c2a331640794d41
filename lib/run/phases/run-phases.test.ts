import { expect, test, vi } from 'vitest';
import { silent } from '../../core/async/progress.ts';
import { interruptedBy } from '../../core/async/signals.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import { toyPlatform } from '../../testing/simulated/run-in-memory.ts';
import { healthySettings, ToyCluster } from '../../testing/simulated/toy-cluster.ts';
import { toyTopology } from '../../testing/simulated/toy-system.ts';
import { virtualClock } from '../../testing/simulated/virtual-clock.ts';
import { runPhases } from './run-phases.ts';

test('a run records Ctrl-C, and not the failure of a program that it has killed', async () => {
  const clock = virtualClock();
  const cluster = new ToyCluster(['toy-1'], clock, healthySettings);
  const interruption = new AbortController();
  const provision = (): never => {
    setImmediate(() => interruption.abort(interruptedBy('SIGINT')));
    throw new HarnessError('NOT_STARTED', 'Compose could not start the project', { hint: '' });
  };
  const record = vi.fn();
  const topology = toyTopology(cluster);
  const running = runPhases(
    { name: 'toy', title: 'A toy', topology, workloads: [], schedule: [], expect: [] },
    {
      run: 'memory',
      seed: 1,
      platform: { ...toyPlatform({ cluster, clock }), provision },
      faults: [],
      recorder: { record },
      progress: silent,
      signal: interruption.signal,
    },
  );
  await expect(running).rejects.toThrow();
  expect(record.mock.lastCall).toMatchObject([
    { outcome: 'interrupted', error: { code: 'INTERRUPTED' } },
  ]);
});
