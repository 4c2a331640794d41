import { once } from 'node:events';
import type { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { encodeText } from '../../../core/text/encoding.ts';
import type { Sandbox, SandboxJob } from '../../../model/product/syntax-checker.ts';
import { startIn, TIMED_OUT } from './exec.ts';
import { helperRun } from './labels.ts';
import { demultiplex } from './output.ts';

export interface SandboxOptions extends Omit<SandboxJob, 'image'> {
  readonly tag: string;
  readonly limitSeconds?: number;
}

/** A check takes a few seconds at most on an idle host. */
const LIMIT_SECONDS = 120;
const DOCKER_ANSWERS_WITHIN_MS = 60_000;
const MAX_OUTPUT = 1_000_000;
const MEMORY_BYTES = 2 ** 30;
const KILLED = 137;

/** Enough to write placeholder files, to switch to a service's user and to kill the service. */
const CAPABILITIES = [
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'SETUID',
  'SETGID',
  'KILL',
  'NET_BIND_SERVICE',
];

/**
 * Runs a script in a new container without network or mounts, and removes the container. It is
 * confined because a user's files can make a product run commands. The container exits by itself,
 * even if this process is killed.
 */
export async function runInSandbox(docker: Docker, options: SandboxOptions): ReturnType<Sandbox> {
  const { tag, script, needsInterfaces, limitSeconds = LIMIT_SECONDS } = options;
  const inTimeOf = <T>(step: Promise<T>, what: string, moreMs = 0): Promise<T> =>
    withTimeout(
      monotonicClock,
      step,
      DOCKER_ANSWERS_WITHIN_MS + moreMs,
      `a syntax check to ${what}`,
    );
  const container = await inTimeOf(
    docker.createContainer({
      Image: tag,
      User: 'root',
      Entrypoint: ['sleep', `${limitSeconds + DOCKER_ANSWERS_WITHIN_MS / 1_000}`],
      Labels: helperRun('syntax').labels,
      HostConfig: {
        NetworkMode: 'none',
        CapDrop: ['ALL'],
        CapAdd: [...CAPABILITIES, ...(needsInterfaces ? ['NET_ADMIN'] : [])],
        SecurityOpt: ['no-new-privileges'],
        // Products bind to addresses that only the user's machines have.
        Sysctls: { 'net.ipv4.ip_nonlocal_bind': '1' },
        Memory: MEMORY_BYTES,
        PidsLimit: 512,
      },
    }),
    'get its container',
  );
  try {
    await inTimeOf(container.start(), 'start');
    const running = runScript(docker, container, { script, limitSeconds });
    return await inTimeOf(running, 'end', limitSeconds * 1_000);
  } finally {
    await inTimeOf(container.remove({ force: true, v: true }), 'be removed');
  }
}

async function runScript(
  docker: Docker,
  container: Docker.Container,
  { script, limitSeconds }: Required<Pick<SandboxOptions, 'script' | 'limitSeconds'>>,
): ReturnType<Sandbox> {
  // The script goes through standard input: it holds secrets, and may be too long for an argument.
  // Its output goes through a file, so that a process that it leaves behind does not keep the stream open.
  const bytes = encodeText(script);
  const command = `head -c ${bytes.length} > /check.sh
    timeout -k 5 ${limitSeconds} bash /check.sh < /dev/null > /check.out 2>&1
    status=$?; head -c ${MAX_OUTPUT} /check.out; exit $status`;
  const { process, stream } = await startIn(container, ['bash', '-c', command], monotonicClock, {
    input: 'open',
  });
  const reading = Promise.all(demultiplex(docker, stream).map(boundedText));
  stream.write(bytes);
  const output = (await reading).join('');
  stream.destroy();
  const { ExitCode: exitCode } = await process.inspect();
  if (exitCode === TIMED_OUT) return { notRun: `it did not end within ${limitSeconds} s` };
  if (exitCode === null || exitCode === KILLED) {
    return { notRun: 'it was killed at its time or memory limit' };
  }
  return { exitCode, output };
}

async function boundedText(stream: Readable): Promise<string> {
  let text = '';
  stream.setEncoding('utf8').on('data', (chunk: string) => {
    if (text.length < MAX_OUTPUT) text += chunk;
  });
  await once(stream, 'end');
  return text;
}
