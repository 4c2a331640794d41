import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import { HAS_SBD } from '../../../model/cluster/fencing/cluster-manager.ts';
import type { ContainerEvent } from '../../docker/api/container-state.ts';
import { followLogs, type OnLine } from '../../docker/api/output.ts';

/** The log of a container, across its restarts. */
export interface ContainerLog {
  onEvent(event: ContainerEvent): void;
  /** For a new container, which may differ in `tty`. */
  follow(container: { readonly terminal: boolean }): void;
  /** With `ended`, it first waits for the last line of a container that has exited. */
  lastLines(state: 'running' | 'ended'): Promise<readonly string[]>;
}

export interface ContainerLogOptions {
  readonly docker: Docker;
  readonly container: Docker.Container;
  readonly terminal: boolean;
  readonly mask: (text: string) => string;
  readonly onLine: OnLine;
}

const LAST_LINES = 100;
const ENDS_WITHIN_MS = 2_000;

/** A higher exit code means a signal, as a fault sends it. */
const LAST_OWN_CODE = 128;

export function containerLog({
  docker,
  container,
  mask,
  onLine,
  ...first
}: ContainerLogOptions): ContainerLog {
  const lines: string[] = [];
  let { terminal } = first;
  let since = 0;
  let ended: Promise<unknown> = Promise.resolve();
  let exitCode: number | undefined;
  let withSbd: Promise<boolean> | undefined;
  const take: OnLine = (raw, happened) => {
    const line = mask(raw);
    lines.push(line);
    if (lines.length > LAST_LINES) lines.shift();
    onLine(line, happened);
  };
  return {
    onEvent: (event) => {
      if (event.action === 'die') ({ at: since, exitCode } = event);
      else {
        ended = followLogs({ docker, container, since, terminal, onLine: take }).then(
          (following) => following.ended,
          () => 'it has been removed',
        );
      }
    },
    follow: (next) => {
      ({ terminal } = next);
      [exitCode, withSbd] = [undefined, undefined];
    },
    lastLines: async (state) => {
      if (state === 'ended') await within(monotonicClock, ENDS_WITHIN_MS, ended);
      // Docker's event may come later than its state.
      const hasExited = exitCode === undefined ? state === 'ended' : exitCode <= LAST_OWN_CODE;
      if (hasExited) {
        withSbd ??= hasSbd(container);
        if ((await withSbd) && lines.at(-1) !== HAS_SBD) take(HAS_SBD);
      }
      return [...lines];
    },
  };
}

const ANSWERS_WITHIN_MS = 10_000;

/**
 * Whether SBD is installed in a container. The CIB would not show it, because SBD starts before Pacemaker has saved
 * one.
 */
const hasSbd = (container: Docker.Container): Promise<boolean> =>
  within(monotonicClock, ANSWERS_WITHIN_MS, container.infoArchive({ path: '/usr/sbin/sbd' })).then(
    (answer) => answer !== 'late',
    () => false,
  );
