import type Docker from 'dockerode';

/** Applies the restart policy of a container that was killed through Docker's API. */
export interface ContainerPolicy {
  apply(start: () => Promise<void>): Promise<void>;
  /** Why it stays down, if it has exited. */
  leftDown(info: Docker.ContainerInspectInfo): string | undefined;
  onStart(): void;
}

/** Each start resets Docker's count of restarts, so the count for `on-failure:N` is carried over here. */
export function containerPolicy(
  inspect: () => Promise<Docker.ContainerInspectInfo>,
): ContainerPolicy {
  let carried = 0;
  const leftDown: ContainerPolicy['leftDown'] = ({ State, HostConfig, RestartCount }) =>
    State.Running
      ? undefined
      : whyNotRestarted({ HostConfig, RestartCount: RestartCount + carried }, State.ExitCode);
  return {
    leftDown,
    onStart: () => {
      carried = 0;
    },
    apply: async (start) => {
      const info = await inspect();
      if (info.State.Running || leftDown(info) !== undefined) return;
      const used = carried + info.RestartCount + 1;
      await start();
      carried = used;
    },
  };
}

/**
 * Why Docker would not start a container after an exit or a boot; undefined if it would.
 * See `restore` in Docker's daemon/daemon.go, and `ShouldRestart` in restartmanager.
 */
export function whyNotRestarted(
  {
    HostConfig: { RestartPolicy: policy },
    RestartCount: restarts,
  }: Pick<Docker.ContainerInspectInfo, 'HostConfig' | 'RestartCount'>,
  exitCode: number,
): string | undefined {
  const { Name: name = '', MaximumRetryCount: most = 0 } = policy ?? {};
  if (name === 'always' || name === 'unless-stopped') return undefined;
  if (name !== 'on-failure') return 'its restart policy is "no"';
  if (exitCode === 0) return 'its restart policy is on-failure, and it exited with code 0';
  return most === 0 || restarts < most ? undefined : `it has used its ${most} restarts`;
}
