import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type Docker from 'dockerode';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { assertPermitted, connectDocker, ping } from '../api/client.ts';
import { type Endpoint, type Environment, resolveEndpoint } from '../api/endpoint.ts';
import { type HostFacts, planDockerSetup } from './docker-plan.ts';
import { installCommands, installDocker, startCommands, startDocker } from './install-docker.ts';

export interface DockerConnection {
  readonly docker: Docker;
  readonly endpoint: Endpoint;
}

/** Asks the user whether these commands may be run. */
export type Confirm = (question: string, commands: readonly string[]) => Promise<boolean>;

export interface EnsureDockerOptions {
  readonly env: Environment;
  readonly progress: Progress;
  /** Undefined if there is no terminal to ask at. */
  readonly confirm?: Confirm | undefined;
}

/**
 * Connects to Docker. If no daemon responds, it is installed or started first, if that is allowed.
 */
export async function ensureDocker({
  env,
  progress,
  confirm,
}: EnsureDockerOptions): Promise<DockerConnection> {
  const endpoint = resolveEndpoint(env);
  const docker = connectDocker(endpoint);
  const { answers, why } = await ping(docker);
  assertPermitted(endpoint, why);
  const facts = hostFacts({ answers, explicit: endpoint.explicit, env, confirm });
  const plan = planDockerSetup(facts);
  const commands = facts.installed ? startCommands : installCommands;
  switch (plan.kind) {
    case 'use':
      return { docker, endpoint };
    case 'refuse':
      throw noDockerError(endpoint, `${why}; ${plan.why}`, commands);
    case 'start':
    case 'install': {
      const question = `No Docker Engine responds at ${endpoint.host}. Run these commands?`;
      if (plan.ask === 'first' && !(await confirm?.(question, commands))) {
        throw noDockerError(endpoint, `${why}; you chose not to ${plan.kind} it`, commands);
      }
      if (plan.kind === 'install') await installDocker({ progress });
      await startDocker({ docker, progress });
      return { docker, endpoint };
    }
  }
}

function noDockerError(endpoint: Endpoint, why: string, commands: readonly string[]): HarnessError {
  const { source, host, explicit } = endpoint;
  const hint = explicit
    ? `Start the Docker daemon that ${source} names, or unset it.`
    : process.platform !== 'linux'
      ? 'Install and start Docker Desktop, or set DOCKER_HOST to an engine on Linux (docs/hosts.md).'
      : `Install and start Docker, for example:\n${commands.map((line) => `    ${line}`).join('\n')}\n  or set DOCKER_HOST to another daemon.`;
  return new HarnessError('NO_ENGINE', `no Docker Engine responds at ${host} (${source}): ${why}`, {
    hint,
    facts: { source, host },
  });
}

interface Known {
  readonly answers: boolean;
  readonly explicit: boolean;
  readonly env: Environment;
  readonly confirm: Confirm | undefined;
}

const hostFacts = ({ answers, explicit, env, confirm }: Known): HostFacts => ({
  ...installerFacts(env),
  answers,
  explicit,
  installed: isDockerInstalled(env),
  terminal: confirm !== undefined,
});

/** Whether installing packages is possible and allowed on this host. */
export function installerFacts(
  env: Environment,
): Pick<HostFacts, 'root' | 'debian' | 'permission'> {
  const wanted = env['BLACKSTART_INSTALL_ENGINE'];
  return {
    root: process.getuid?.() === 0,
    debian: isDebian(),
    permission: wanted === undefined || wanted === '' ? undefined : wanted === '0' ? 'no' : 'yes',
  };
}

/** Whether this host has a Docker daemon that could be started. */
export const isDockerInstalled = (env: Environment): boolean => isOnPath('dockerd', env);

/** Whether os-release(5) reports Debian or a derivative. */
export function isDebian(): boolean {
  const file = '/etc/os-release';
  if (!existsSync(file)) return false;
  return /^ID(_LIKE)?=.*\b(debian|ubuntu)\b/m.test(readFileSync(file, 'utf8'));
}

function isOnPath(program: string, env: Environment): boolean {
  const folders = (env['PATH'] ?? '').split(delimiter);
  return [...folders, '/usr/sbin', '/sbin'].some((folder) => existsSync(join(folder, program)));
}
