import type Docker from 'dockerode';
import { monotonicClock } from '../../core/async/clock.ts';
import type { AttachedService } from '../../core/cluster/attached-project.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { addSecrets } from '../../core/text/known-secrets.ts';
import { secretsInVariables } from '../../core/text/masker.ts';
import { secretsIn } from '../../core/text/secrets.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';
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
    seen: ({ State: state, Config: config }) => {
      if (!state.Running || following !== undefined) return;
      addSecrets(secretsOf(config));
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

const secretsOf = ({ Env, Cmd }: Docker.ContainerInspectInfo['Config']): readonly string[] => [
  ...secretsInVariables(
    (Env ?? []).map((one) => [one.replace(/=.*/s, ''), one.slice(one.indexOf('=') + 1)]),
  ),
  ...secretsIn((Cmd ?? []).map(shellQuote).join(' ')),
];
