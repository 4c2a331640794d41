import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync, readFileSync, rmSync } from 'node:fs';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { ping } from '../api/client.ts';
import { processStat } from '../host/process-stat.ts';
import { readIfThere } from '../host/read-if-there.ts';
import { runProgram } from '../host/run-program.ts';
import { aptInstall } from './apt-install.ts';

const LOG_FILE = '/var/log/blackstart-dockerd.log';
const PID_FILES = ['/var/run/docker.pid', '/var/run/docker/containerd/containerd.pid'];
const RESPONDS_WITHIN_MS = 60_000;

/** The commands that install Docker on this host by hand. */
export const installCommands: readonly string[] = [
  'apt-get update',
  'apt-get install -y --no-install-recommends docker.io iptables',
  ...startLines(),
];

/** The commands that start the installed Docker daemon by hand. */
export const startCommands: readonly string[] = startLines();

function startLines(): readonly string[] {
  return hasSystemd() ? ['systemctl start docker'] : [`dockerd >> ${LOG_FILE} 2>&1 &`];
}

function hasSystemd(): boolean {
  return existsSync('/run/systemd/system');
}

/** Installs the distribution's Docker package. */
export async function installDocker({ progress }: { readonly progress: Progress }): Promise<void> {
  await aptInstall(['docker.io', 'iptables'], 'Docker Engine is not installed', progress);
}

export interface StartOptions {
  readonly docker: Docker;
  readonly progress: Progress;
}

/** Starts the installed Docker daemon and waits until it responds. It outlives this process. */
export async function startDocker({ docker, progress }: StartOptions): Promise<void> {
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

function startDetached(): ChildProcess {
  for (const file of PID_FILES) removeIfStale(file);
  const log = openSync(LOG_FILE, 'a');
  // Docker starts several short-lived programs per container. With this, they exit before Go's
  // first garbage collection.
  const env = { GOGC: '400', ...process.env };
  const daemon = spawn('dockerd', { env, detached: true, stdio: ['ignore', log, log] });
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
