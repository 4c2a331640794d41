import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { loadExeca } from '../../../core/run-program.ts';
import type { Environment } from './endpoint.ts';

/** Whether the program `docker` is installed. Blackstart can do without it on the host of Docker. */
export const hasDockerCli = (env: Environment): boolean =>
  (env['PATH'] ?? '')
    .split(delimiter)
    .some((folder) => ['docker', 'docker.exe'].some((name) => existsSync(join(folder, name))));

export interface DockerCliOptions {
  readonly onLine: (line: string) => void;
  readonly env?: Environment;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs `docker`, which knows the user's logins, proxies and builder. `connectDocker` has chosen its engine.
 *
 * @throws Error with the last line of its output, if it fails
 */
export async function runDockerCli(
  args: readonly string[],
  { onLine, env = {}, signal }: DockerCliOptions,
): Promise<void> {
  const { execa } = loadExeca();
  const running = execa('docker', args, {
    env,
    all: true,
    reject: false,
    stdin: 'ignore',
    ...(signal && { cancelSignal: signal }),
  });
  let last = '';
  for await (const line of running.iterable({ from: 'all' })) {
    onLine(line);
    last = line.trim() || last;
  }
  const { failed, shortMessage } = await running;
  if (failed) throw new Error(last || shortMessage);
}
