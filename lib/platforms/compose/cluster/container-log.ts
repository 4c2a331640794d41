import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import type { ContainerEvent } from '../../docker/api/container-events.ts';
import { followLogs } from '../../docker/api/service-logs.ts';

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
  readonly onLine: (line: string) => void;
}

const LAST_LINES = 100;
const ENDS_WITHIN_MS = 2_000;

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
  const take = (raw: string): void => {
    const line = mask(raw);
    lines.push(line);
    if (lines.length > LAST_LINES) lines.shift();
    onLine(line);
  };
  return {
    onEvent: ({ action, at }) => {
      if (action === 'die') since = at;
      else {
        ended = followLogs({ docker, container, since, terminal, onLine: take }).then(
          (following) => following.ended,
          () => 'it has been removed',
        );
      }
    },
    follow: (next) => {
      ({ terminal } = next);
    },
    lastLines: async (state) => {
      if (state === 'ended') await within(monotonicClock, ENDS_WITHIN_MS, ended);
      return [...lines];
    },
  };
}
