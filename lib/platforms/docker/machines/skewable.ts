import { UsageError } from '../../../core/errors/errors.ts';

/** The files of these names in a process's folder of /proc. They are empty if it has exited. */
export interface ProcessFiles {
  readonly status: string;
  readonly maps: string;
}

/** These are often static, and may be larger than a small server. */
const INIT = /^Name:\s*(docker-init|tini|tini-static|dumb-init)$/m;

/**
 * Refuses `clock-skew` unless a service's server has loaded the library of that fault. The proof would
 * be true of `date` anyway. The server is the process with the most memory, because a shell that has
 * started a static program has the library too.
 */
export function assertSkewable(service: string, processes: readonly ProcessFiles[]): void {
  const [server] = processes
    .filter(({ status, maps }) => maps.trim() !== '' && !INIT.test(status))
    .toSorted((one, other) => residentKiB(other) - residentKiB(one));
  if (server === undefined || server.maps.includes('wrong-clock')) return;
  const [, program] = /^Name:\s*(.*)/m.exec(server.status) ?? [];
  throw new UsageError(
    `clock-skew: expected a program in ${service} that loads the library of this fault, found ${program}, which does not`,
    {
      hint: 'The fault cannot affect a static program, a container inside a machine, or a service that sets or clears LD_PRELOAD. Choose another target.',
    },
  );
}

const residentKiB = ({ status }: ProcessFiles): number =>
  Number(/^VmRSS:\s*(\d+)/m.exec(status)?.[1] ?? 0);
