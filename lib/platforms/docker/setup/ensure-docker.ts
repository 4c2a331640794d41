import { closeSync, existsSync, openSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { parseEnv } from 'node:util';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { detachedWithLog, loadExeca, runProgram } from '../../../core/run-program.ts';
import { assertPermitted, connectDocker, ping } from '../api/client.ts';
import { type Endpoint, type Environment, resolveEndpoint } from '../api/endpoint.ts';
import { processStat } from '../host/cpu-times.ts';
import { readIfThere } from '../host/read-if-there.ts';
import { aptInstall } from './apt.ts';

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
      ? 'Install and start Docker Desktop, or set DOCKER_HOST to an engine on Linux (docs/guides/hosts.md).'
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
  const { ID = '', ID_LIKE = '' } = parseEnv(readIfThere('/etc/os-release') ?? '');
  return /\b(debian|ubuntu)\b/.test(`${ID} ${ID_LIKE}`);
}

function isOnPath(program: string, env: Environment): boolean {
  const folders = (env['PATH'] ?? '').split(delimiter);
  return [...folders, '/usr/sbin', '/sbin'].some((folder) => existsSync(join(folder, program)));
}

const LOG_FILE = '/var/log/blackstart-dockerd.log';
const PID_FILES = ['/var/run/docker.pid', '/var/run/docker/containerd/containerd.pid'];
const RESPONDS_WITHIN_MS = 60_000;

/** The commands that install Docker on this host by hand. */
const installCommands: readonly string[] = [
  'apt-get update',
  'apt-get install -y --no-install-recommends docker.io iptables',
  ...startLines(),
];

/** The commands that start the installed Docker daemon by hand. */
const startCommands: readonly string[] = startLines();

function startLines(): readonly string[] {
  return hasSystemd() ? ['systemctl start docker'] : [`dockerd >> ${LOG_FILE} 2>&1 &`];
}

function hasSystemd(): boolean {
  return existsSync('/run/systemd/system');
}

/** Installs the distribution's Docker package. */
async function installDocker({ progress }: { readonly progress: Progress }): Promise<void> {
  await aptInstall(['docker.io', 'iptables'], 'Docker Engine is not installed', progress);
}

interface StartOptions {
  readonly docker: Docker;
  readonly progress: Progress;
}

/** Starts the installed Docker daemon and waits until it responds. It outlives this process. */
async function startDocker({ docker, progress }: StartOptions): Promise<void> {
  progress('starting the Docker Engine');
  const daemon = hasSystemd() ? undefined : startDetached();
  if (daemon === undefined) await runProgram('systemctl', ['start', 'docker']);
  const poll = async (): Promise<PollResult<true>> => {
    const { answers, why } = await ping(docker);
    if (answers) return { done: true };
    if (daemon === undefined || daemon.exitCode === null) return { state: why };
    throw dockerFailed(`the Docker Engine exited with code ${daemon.exitCode} during start-up`);
  };
  await eventually('the Docker Engine responds', poll, {
    clock: monotonicClock,
    withinMs: RESPONDS_WITHIN_MS,
    everyMs: 100,
  }).catch((cause: unknown) => {
    throw dockerFailed(messageOf(cause), cause);
  });
}

const dockerFailed = (message: string, cause?: unknown): HarnessError =>
  new HarnessError('NO_ENGINE', message, { hint: `The end of its log:\n${lastLines()}`, cause });

function startDetached(): { readonly exitCode: number | null } {
  for (const file of PID_FILES) removeIfStale(file);
  const log = openSync(LOG_FILE, 'a');
  // Docker starts several short-lived programs per container. With this, they exit before Go's
  // first garbage collection.
  const env = { GOGC: '400', ...process.env };
  const { nodeChildProcess: daemon } = loadExeca().execa('dockerd', {
    env,
    ...detachedWithLog(log),
  });
  daemon.unref();
  closeSync(log);
  return daemon;
}

/**
 * Removes a stale pid file, which would stop dockerd from starting. After a crash its pid may
 * belong to another process or to a zombie.
 */
function removeIfStale(file: string): void {
  const pid = readIfThere(file)?.trim();
  if (pid === undefined) return;
  const alive = /^(dockerd|containerd)$/.test(processStat(pid)?.name ?? '');
  if (!alive) rmSync(file, { force: true });
}

function lastLines(): string {
  if (!existsSync(LOG_FILE)) return `    (there is no ${LOG_FILE})`;
  const lines = readFileSync(LOG_FILE, 'utf8').trimEnd().split('\n');
  return lines
    .slice(-10)
    .map((line) => `    ${line}`)
    .join('\n');
}

/** The facts that decide whether Docker may be installed or started. */
export interface HostFacts {
  readonly answers: boolean;
  /** The user named the daemon (DOCKER_HOST or a context), so the user must start it. */
  readonly explicit: boolean;
  readonly installed: boolean;
  readonly root: boolean;
  /** Debian or a derivative. */
  readonly debian: boolean;
  readonly terminal: boolean;
  /** BLACKSTART_INSTALL_ENGINE; undefined if it is not set. */
  readonly permission: 'yes' | 'no' | undefined;
}

type DockerSetupPlan =
  | { readonly kind: 'use' }
  | { readonly kind: 'start' | 'install'; readonly ask: 'first' | 'no' }
  | { readonly kind: 'refuse'; readonly why: string };

/**
 * Decides whether to use, start or install Docker. A daemon that works, or that the user named, is
 * never touched. With a terminal the user is asked first. Without one, being root on Debian counts
 * as permission.
 */
export function planDockerSetup(facts: HostFacts): DockerSetupPlan {
  const { answers, explicit, installed, root, debian, terminal, permission } = facts;
  if (answers) return { kind: 'use' };
  if (explicit)
    return { kind: 'refuse', why: 'it was chosen explicitly, so no other daemon is used' };
  if (permission === 'no') return { kind: 'refuse', why: 'BLACKSTART_INSTALL_ENGINE=0 forbids it' };
  if (!root) return { kind: 'refuse', why: 'only root may install or start it' };
  if (!debian) return { kind: 'refuse', why: 'this is not Debian or Ubuntu' };
  const ask = terminal && permission !== 'yes' ? 'first' : 'no';
  return { kind: installed ? 'start' : 'install', ask };
}
