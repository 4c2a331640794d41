import { monotonicClock } from '../../../core/async/clock.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { between, type Instant } from '../../../history/instant.ts';
import type { Skew } from '../../../model/cluster/machine.ts';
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

/** The files of these names in a process's folder of /proc. They are empty if it has exited. */
export interface ProcessFiles {
  readonly status: string;
  readonly maps: string;
}

/** These are often static, and may be larger than a small server. */
const INIT = /^Name:\s*(docker-init|tini|tini-static|dumb-init)$/m;

/**
 * A Go program may load the library, but reads the time without it. Its runtime handles the real-time signals 37 to 64,
 * which other servers leave alone. See `sigtable` in Go's src/runtime.
 */
const GO_RUNTIME = /^SigCgt:\s*f{7}/m;

/**
 * Refuses `clock-skew` unless the service's server has loaded the library of that fault. The proof cannot show this,
 * because it runs `date`. The server is taken to be the process with the most memory, because a shell that has started
 * a static program has the library too.
 */
export function assertSkewable(service: string, processes: readonly ProcessFiles[]): void {
  const [server] = processes
    .filter(({ status, maps }) => maps.trim() !== '' && !INIT.test(status))
    .toSorted((one, other) => residentKiB(other) - residentKiB(one));
  if (server === undefined) return;
  if (server.maps.includes('wrong-clock') && !GO_RUNTIME.test(server.status)) return;
  const [, program] = /^Name:\s*(.*)/m.exec(server.status) ?? [];
  throw new UsageError(
    `clock-skew: expected a program in ${service} that loads the library of this fault, found ${program}, which does not use it`,
    {
      hint: 'The fault cannot affect a static program, a Go program, a container inside a machine, or a service that sets or clears LD_PRELOAD. Choose another target.',
    },
  );
}

const residentKiB = ({ status }: ProcessFiles): number =>
  Number(/^VmRSS:\s*(\d+)/m.exec(status)?.[1] ?? 0);
