import { monotonicClock } from '../core/clock.ts';
import { HarnessError } from '../core/errors.ts';
import type { Instant } from '../core/instant.ts';
import { between } from '../core/instant.ts';
import type { Skew } from '../core/machine.ts';
import type { Agent } from './agent.ts';

/** What a service needs so that its clock can go wrong: images/machine/wrong-clock.c. */
export const fakeClockEnvironment: Readonly<Record<string, string>> = {
  LD_PRELOAD: '/skew/wrong-clock.so',
};

/** Where it lies in every container of the machine. */
export const FAKE_CLOCK_FOLDER = '/skew';

const NAME = 'skew';

/** Lets the clock of a machine's services go wrong, or right again: images/machine/skew.c. */
export async function setSkew(agent: Agent, skew: Skew | undefined): Promise<Instant> {
  const from = monotonicClock.now();
  const { exitCode, output } = await agent.end(NAME);
  if (exitCode !== 0) {
    throw new HarnessError(
      'SKEW',
      `expected a machine’s clock to be set right, images/machine/skew.c ended with ${exitCode}: ${output.trim() || 'no word'}`,
      {
        hint: 'The machine may be starved of its processor: `blackstart clean`, then run it again on a quieter host.',
      },
    );
  }
  if (skew !== undefined) {
    const { jumpMs, drift } = skew;
    const words = [Math.round(jumpMs * 1_000), Math.round(drift * 1e6)].map(String);
    await agent.spawn(NAME, ['skew', ...words]);
  }
  return between(from, monotonicClock.now());
}
