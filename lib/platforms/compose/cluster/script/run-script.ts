import { readFileSync, readlinkSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';
import { monotonicClock } from '../../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../../core/async/eventually.ts';
import { HarnessError, messageOf } from '../../../../core/errors/errors.ts';
import { decodeForProduct, encodeText } from '../../../../core/text/encoding.ts';
import { shortList } from '../../../../core/text/wording.ts';
import { filesBelow } from '../../../../core/user-files/mounted-files.ts';
import type { PlannedScript } from '../../../../model/deployment/plan.ts';
import type { ProvisionOptions } from '../../../../model/scenario/platform.ts';
import { exec, startIn } from '../../../docker/api/exec.ts';
import { demultiplex } from '../../../docker/api/output.ts';
import { workingFolder } from '../../project/program.ts';
import type { HardwareOptions } from '../hardware.ts';
import {
  type DockerCommands,
  dockerCommands,
  type Lifecycle,
  type ScriptTarget,
} from './docker-commands.ts';

export interface ScriptOptions
  extends Pick<HardwareOptions, 'docker' | 'plan' | 'image' | 'labels'>,
    Pick<ProvisionOptions, 'progress' | 'signal' | 'onLog'> {
  readonly targets: readonly ScriptTarget[];
  /** Set for a rollout. Its step ends it through `signal`. */
  readonly lifecycle?: Lifecycle;
  readonly isHostBusy?: (() => boolean) | undefined;
}

/** Keeps standard input and output for docker.bash. The script's own output goes to standard error. */
const START = 'exec 198>&1 199<&0 >&2 </dev/null; "$0"';
const LONGEST_STEP_MS = 3_600_000;
const QUOTED_LINES = 10;
const HINT = 'docs/reference/init.md says what the script of `afterUp` can do.';

/**
 * Runs the script that an operator runs after `docker compose up`, or instead. On the host, it would act on the
 * user's real containers and files. So it runs on a copy, in a container without a network, and its
 * `docker` commands reach only the containers of this run.
 *
 * @returns the notes for the run
 * @throws HarnessError `NOT_STARTED` if it fails, and `SETUP` if it needs what it does not get here
 */
export async function runScript(
  script: PlannedScript,
  options: ScriptOptions,
): Promise<readonly string[]> {
  const { docker, plan, image, labels, progress, signal, isHostBusy, onLog } = options;
  const name = basename(script.path);
  progress(`running ${name}`);
  await using cleanUp = new AsyncDisposableStack();
  const container = await docker.createContainer({
    Image: image,
    Labels: { ...labels },
    WorkingDir: workingFolder(plan.source),
    HostConfig: { NetworkMode: 'none' },
  });
  cleanUp.defer(() => container.remove({ force: true }));
  await container.putArchive(await archiveOf(script), { path: '/' });
  await container.start();
  const checksums = async (): Promise<ReadonlySet<string>> => {
    const find = ['find', ...script.paths, '-type', 'f', '-exec', 'cksum', '{}', '+'];
    return new Set((await exec(docker, container, find)).output.match(/^\d+ \d+ .+/gm));
  };
  const before = await checksums();
  const { process, stream } = await startIn(
    container,
    ['bash', '-c', START, script.path],
    monotonicClock,
    { input: 'open' },
  );
  cleanUp.defer(() => void stream.destroy());

  const commands = dockerCommands(options);
  let lastLines: readonly string[] = [];
  let refusal: string | undefined;
  let hasEnded = false;
  const [requests, output] = demultiplex(docker, stream).map((input) => createInterface({ input }));
  requests?.on('line', (request) => {
    answer(request, commands).then(
      (line) => stream.write(`${line}\n`, () => 'the script may have ended'),
      (error: unknown) => {
        refusal ??= plan.mask(messageOf(error));
      },
    );
  });
  output?.on('line', (text) => {
    const line = plan.mask(text);
    lastLines = [...lastLines, line].slice(-QUOTED_LINES);
    onLog({
      machine: plan.containers[0]?.machine ?? '',
      service: 'after-up',
      line,
    });
    // Without `set -e`, the script would go on, and form another cluster than on the user's host.
    const [, missing] = /: (\S+): (?:command )?not found$/.exec(line) ?? [];
    if (missing !== undefined && text.startsWith(script.path))
      refusal ??= `it runs ${missing} outside the project's containers, where only a shell and its usual tools exist`;
  });
  output?.on('close', () => {
    hasEnded = true;
  });
  const poll = async (): Promise<PollResult<true>> => {
    if (refusal !== undefined)
      throw new HarnessError('SETUP', `${name}: ${refusal}`, { hint: HINT });
    return hasEnded ? { done: true } : { state: lastLines.at(-1) ?? 'it has printed nothing' };
  };
  await eventually(`${name} ends`, poll, {
    clock: monotonicClock,
    signal,
    isHostBusy,
    withinMs: options.lifecycle ? LONGEST_STEP_MS : plan.startWithinMs,
    hint: 'If it needs more time, raise `startWithin`.',
  });
  const { ExitCode: code } = await process.inspect();
  if (code === 0) {
    const edited = [...(await checksums()).difference(before)]
      .map((line) => relative(workingFolder(plan.source), line.replace(/^\d+ \d+ /, '')))
      .toSorted();
    const note = `${name} changed only its own copy of these files, so a container that mounts them runs without the change: ${shortList(edited)}`;
    return edited.length === 0 ? [] : [note];
  }
  const quoted = lastLines.map((line) => `\n    ${line}`).join('');
  throw new HarnessError('NOT_STARTED', `${name} exited with code ${code}${quoted}`, {
    hint: HINT,
  });
}

/** The script with its files at their own paths, and the programs that replace Docker's. */
export function archiveOf({ path: own, paths }: PlannedScript): Promise<Buffer> {
  const archive = pack();
  const program = (name: string, text: string) =>
    archive.entry({ name, mode: 0o755 }, encodeText(text));
  for (const { path: name, stats } of filesBelow(paths)) {
    if (name === own) program(name, decodeForProduct(readFileSync(name)));
    else if (stats.isFile()) archive.entry({ name, mode: stats.mode }, readFileSync(name));
    else if (stats.isDirectory()) archive.entry({ name, type: 'directory' });
    else if (stats.isSymbolicLink())
      archive.entry({ name, type: 'symlink', linkname: readlinkSync(name) });
  }
  const standIn = readFileSync(join(import.meta.dirname, 'docker.bash'), 'utf8');
  program('/usr/local/bin/docker', standIn);
  program('/usr/local/bin/docker-compose', standIn);
  program('/usr/local/bin/sudo', '#!/bin/sh\nexec env "$@"\n');
  archive.finalize();
  return buffer(archive);
}

/** Requests and answers are lines of base64 fields. A request is repeated with its input, if that is asked for. */
async function answer(request: string, commands: DockerCommands): Promise<string> {
  const [args = '', input] = request.split(':').map((field) => Buffer.from(field, 'base64'));
  const result = await commands(args.toString().split('\0').slice(0, -1), input);
  const encoded = (text: string | Buffer = '') => Buffer.from(text).toString('base64');
  return 'needsInput' in result
    ? `input:${encoded(result.needsInput)}`
    : `${result.exitCode}:${encoded(result.output)}:${encoded(result.errors)}`;
}
