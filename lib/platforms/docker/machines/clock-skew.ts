import { monotonicClock } from '../../../core/async/clock.ts';
import type { Skew } from '../../../core/cluster/machine.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import type { Instant } from '../../../core/history/instant.ts';
import { between } from '../../../core/history/instant.ts';
import type { Agent } from './agent.ts';

/** The environment that lets a service's clock be skewed. See images/machine/wrong-clock.c. */
export const fakeClockEnvironment: Readonly<Record<string, string>> = {
  LD_PRELOAD: '/skew/wrong-clock.so',
};

/** The folder of that library in every container of the machine. */
export const FAKE_CLOCK_FOLDER = '/skew';

const NAME = 'skew';

/** Sets or removes the clock skew of a machine's services. See images/machine/skew.c. */
export async function setSkew(agent: Agent, skew: Skew | undefined): Promise<Instant> {
  const from = monotonicClock.now();
  const { exitCode, output } = await agent.end(NAME);
  if (exitCode !== 0) {
    throw new HarnessError(
      'SKEW',
      `expected a machine’s clock to be restored, but images/machine/skew.c exited with ${exitCode}: ${output.trim() || 'no output'}`,
      {
        hint: 'The machine may be starved of CPU. Run `blackstart clean`, then try again on a less busy host.',
      },
    );
  }
  if (skew !== undefined) {
    const { jumpMs, drift } = skew;
    const args = [Math.round(jumpMs * 1_000), Math.round(drift * 1e6)].map(String);
    await agent.spawn(NAME, ['skew', ...args]);
  }
  return between(from, monotonicClock.now());
}
