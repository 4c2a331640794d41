import { finished } from 'node:stream/promises';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import { messageOf } from '../../../core/errors/errors.ts';
import { byteOf, RAW_BYTE } from '../../../core/text/encoding.ts';
import type {
  CommandResult,
  RunCommandOptions,
  UserCommand,
} from '../../../model/cluster/service.ts';
import { readIfThere } from '../host/read-if-there.ts';
import { exec } from './exec.ts';
import { demultiplex } from './output.ts';
import { createExec } from './own-sync.ts';
import { statusOf } from './refusals.ts';

export interface UserCommandOptions extends RunCommandOptions {
  /** A shell that the container is known to have. */
  readonly shell?: readonly string[];
  /** A program of the container that runs the command elsewhere, in the same process group. */
  readonly enter?: readonly string[];
}

/** How much of the end of a command's output is kept. */
const OUTPUT_CHARACTERS = 8_000;
const KILLED_WITHIN_MS = 5_000;
const CONFLICT = 409;
/** As a shell reports a command that it could not execute. */
const NOT_EXECUTED = 126;

/** Runs a user's command in a running container. No shell of the host sees it. */
export async function runUserCommand(
  docker: Docker,
  container: Docker.Container,
  command: UserCommand,
  { withinMs, user, signal, shell = ['sh'], enter = [] }: UserCommandOptions,
): Promise<CommandResult> {
  let process: Docker.Exec;
  let streams: ReturnType<typeof demultiplex>;
  try {
    process = await createExec(container, {
      Cmd: [...enter, ...argumentsOf(command, shell)],
      AttachStdout: true,
      AttachStderr: true,
      ...(user !== undefined && { User: user }),
    });
    streams = demultiplex(docker, await process.start({}));
  } catch (error) {
    // The container is paused, or has just exited.
    if (statusOf(error) !== CONFLICT) throw error;
    return { exitCode: NOT_EXECUTED, output: messageOf(error) };
  }
  let output = '';
  for (const stream of streams) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output = `${output}${text}`.slice(-OUTPUT_CHARACTERS);
    });
  }
  const ended = Promise.all(streams.map((stream) => finished(stream))).then(() => 'ended');
  const over = new AbortController();
  const limit = monotonicClock
    .sleep(withinMs, AbortSignal.any([over.signal, ...(signal === undefined ? [] : [signal])]))
    .catch(() => 'aborted');
  const first = await Promise.race([ended, limit]);
  over.abort();
  if (first === 'ended') return { exitCode: (await process.inspect()).ExitCode ?? -1, output };
  await within(monotonicClock, KILLED_WITHIN_MS, kill(docker, container, process, shell));
  return { exitCode: undefined, output };
}

/** The kernel chooses the interpreter of a script with a #! line, so that script needs a file. */
const AS_FILE =
  'file=$(mktemp) && printf %b "$0" > "$file" && chmod +x "$file" || exit 126; "$file"; code=$?; rm -f "$file"; exit $code';

/** The image's own shell comes first: ours would prefer its built-in programs to those of the image. */
const IN_SHELL =
  'set -e; blackstart_script=$(printf %b "$0"); [ -x /bin/sh ] && exec /bin/sh -ec "$blackstart_script"; eval "$blackstart_script"';

export function argumentsOf(command: UserCommand, shell: readonly string[]): readonly string[] {
  if ('argv' in command) return command.argv;
  // Docker's API carries only UTF-8, so `printf %b` restores the other bytes.
  const escaped = command.script
    .replaceAll('\\', '\\\\')
    .replaceAll(RAW_BYTE, (raw) => `\\0${byteOf(raw).toString(8)}`);
  return [...shell, '-c', escaped.startsWith('#!') ? AS_FILE : IN_SHELL, escaped];
}

/** Docker cannot end an exec. It starts each one as a process group, which a second exec can kill. */
async function kill(
  docker: Docker,
  container: Docker.Container,
  process: Docker.Exec,
  shell: readonly string[],
): Promise<void> {
  const { Pid: pid, Running: running } = await process.inspect();
  const inside = /^NSpid:.*\s(\d+)$/m.exec(readIfThere(`/proc/${pid}/status`) ?? '')?.[1];
  if (!running || inside === undefined) return;
  const args = [...shell, '-c', 'kill -9 -"$0" || kill -9 "$0"', inside];
  await exec(docker, container, args, { user: '0' }).catch(() => 'the container has exited');
}

/** A boot may empty these folders, and no service reads its logs. */
const SCRATCH = /^(\/var)?\/(tmp|run|log)(\/|$)/;

/** Runs a command in a container whose files no service will get, and lists those that it changes. */
export async function runWithoutFiles(
  container: Docker.Container,
  run: () => Promise<CommandResult>,
): Promise<CommandResult> {
  const changed = async (): Promise<readonly string[]> =>
    (((await container.changes()) ?? []) as readonly { Path: string }[]).map(({ Path }) => Path);
  const before = new Set(await changed());
  const result = await run();
  const all = await changed();
  const discarded = all
    .filter((path) => !before.has(path) && !SCRATCH.test(path))
    // Docker also lists the folders above a file.
    .filter((path) => !all.some((other) => other.startsWith(`${path}/`)));
  return { ...result, ...(discarded.length > 0 && { discarded }) };
}
