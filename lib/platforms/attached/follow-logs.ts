import type Docker from 'dockerode';
import { monotonicClock } from '../../core/async/clock.ts';
import type { AttachedService } from '../../core/cluster/attached-project.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { type Following, followLogs } from '../docker/api/service-logs.ts';

/** Follows a container's log from now on, across restarts. */
export function followAcrossRestarts(
  docker: Docker,
  found: AttachedService,
  onLine: (line: string) => void,
): { readonly seen: (info: Docker.ContainerInspectInfo) => void } {
  const container = docker.getContainer(found.container);
  let following: Promise<Following | undefined> | undefined;
  let since = monotonicClock.wallTime() / 1_000;
  const follow = (): Promise<Following | undefined> =>
    followLogs({ docker, container, since, onLine, terminal: found.terminal }).catch(
      (error: unknown) => {
        onLine(`(its log can't be followed: ${messageOf(error)})`);
        return undefined;
      },
    );
  return {
    seen: ({ State: state }) => {
      if (!state.Running || following !== undefined) return;
      following = follow();
      void following.then(async (one) => {
        await one?.ended;
        since = monotonicClock.wallTime() / 1_000;
        // If following failed, do not try again.
        if (one !== undefined) following = undefined;
      });
    },
  };
}
