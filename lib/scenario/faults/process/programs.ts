import type { Service } from '../../../core/cluster/service.ts';
import { serverAmong, type Worker, workerOf } from '../../../core/cluster/workers.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { nameOf } from '../proofs.ts';

/** The processes of one program in a service. */
export interface Program {
  readonly name: string;
  readonly pids: readonly number[];
}

/** The kernel truncates process names to this length. */
const NAME_LENGTH = 15;

/**
 * Lists the live processes of that name in this cgroup. A container may also see those of others.
 */
const FIND = `own=$(cat /proc/self/cgroup); cd /proc; for pid in [0-9]*; do
  read -r stat < $pid/stat || continue
  case $stat in "$pid ($1) "[!Z]*) [ $pid != $$ ] && [ "$(cat $pid/cgroup)" = "$own" ] && echo $pid;; esac
done 2> /dev/null; true`;

/** Prints the TCP sockets, and then each process of this cgroup with its open files. */
const SURVEY = `own=$(cat /proc/self/cgroup); cd /proc; { cat net/tcp net/tcp6; for pid in [0-9]*; do
  [ $pid != $$ ] && [ "$(cat $pid/cgroup)" = "$own" ] && echo "process $(cat $pid/stat)" && ls -ln $pid/fd
done; } 2> /dev/null; true`;

/** The program of that name, or without a name the server. Undefined if it does not run. */
export async function programIn(
  service: Service,
  name: string | undefined,
): Promise<Program | undefined> {
  if (!(await service.state()).running) return undefined;
  const { supervisor } = service;
  if (name === undefined) {
    const all = serverAmong(await (supervisor?.workers() ?? workersIn(service)));
    return all[0] && { name: all[0].name, pids: all.map(({ pid }) => pid) };
  }
  const short = name.slice(0, NAME_LENGTH);
  const pids =
    (await supervisor?.pidsOf(short)) ??
    ((await outputIn(service, [FIND, 'find', short])).match(/^\d+$/gm) ?? []).map(Number);
  return pids.length === 0 ? undefined : { name, pids };
}

async function workersIn(service: Service): Promise<readonly Worker[]> {
  const [sockets = '', ...all] = (await outputIn(service, [SURVEY, 'survey'])).split(/^process /m);
  return all.flatMap((text) => {
    // In a container, not even root may read the links of another user's process.
    const files = text.includes(' -> ') ? text : undefined;
    return workerOf({ stat: text, files, sockets }, service.port) ?? [];
  });
}

async function outputIn(service: Service, script: readonly string[]): Promise<string> {
  const { exitCode, output } = await service.exec(['sh', '-c', ...script]);
  if (exitCode === 0) return output;
  throw new HarnessError(
    'CRASH',
    `the processes of ${nameOf(service)} can't be listed: ${output.trim()}`,
    { hint: 'Its image needs sh and cat. The fault `kill` needs neither.' },
  );
}

/** Sends SIGKILL to its processes. If process 1 is among them, the restart policy must then be applied. */
export async function killProgram(service: Service, { pids }: Program): Promise<void> {
  service.restartPolicy?.beforeCrash?.();
  if (pids.includes(1)) await service.kill();
  else if (service.supervisor !== undefined) await service.supervisor.kill(pids);
  else await service.exec(['sh', '-c', 'kill -9 "$@"', 'kill', ...pids.map(String)]);
}
