import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { type Duplex, PassThrough } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { atWallTime, type Instant } from '../../../history/instant.ts';

/** Standard output and standard error of a container without a terminal. */
export function demultiplex(docker: Docker, raw: NodeJS.ReadableStream): readonly PassThrough[] {
  const output = new PassThrough();
  const error = new PassThrough();
  docker.modem.demuxStream(raw, output, error);
  raw.once('end', () => {
    output.end();
    error.end();
  });
  raw.once('error', () => {
    output.end();
    error.end();
  });
  return [output, error];
}

/** Gets a line, and the time at which Docker has read it from its process. */
export type OnLine = (line: string, happened?: Instant) => void;

interface LogOptions {
  readonly docker: Docker;
  readonly container: Docker.Container;
  /**
   * Unix time in seconds, with a fraction. Earlier lines are skipped, because they were already
   * read.
   */
  readonly since: number;
  readonly onLine: OnLine;
  /** Whether the container has a TTY, so that stdout and stderr are one stream. */
  readonly terminal?: boolean;
}

/** Logs that are being followed. */
export interface Following {
  /** Resolves when the container has exited and its last line was delivered. */
  readonly ended: Promise<void>;
}

const STAMP = /^\d{4}-\d\d-\d\dT[\d:.]{18}Z /;

/**
 * Calls back for each line that a container writes, until it exits. Colour codes are removed,
 * because only a terminal can show them and they break matching at word boundaries.
 */
export async function followLogs(options: LogOptions): Promise<Following> {
  const { docker, container, since, onLine, terminal = false } = options;
  const raw = await container.logs({
    follow: true,
    stdout: true,
    stderr: true,
    timestamps: true,
    since,
  });
  const streams = terminal ? [raw] : demultiplex(docker, raw);
  const outputs = streams.map((output) => {
    const lines = createInterface({ input: output }).on('line', (line) => {
      const [stamp] = STAMP.exec(line) ?? [];
      if (stamp === undefined) return onLine(stripVTControlCharacters(line));
      // Each part of a long line has the stamp.
      const text = stripVTControlCharacters(line.replaceAll(stamp, ''));
      onLine(text, atWallTime(Date.parse(stamp.trim()), monotonicClock));
    });
    return new Promise<void>((resolve) => lines.once('close', resolve));
  });
  return { ended: Promise.all(outputs).then(() => undefined) };
}

const READY_WITHIN_MS = 300_000;

/** Starts a container of a whole machine, and waits until it prints `ready`. */
export async function startUntilReady(
  docker: Docker,
  container: Docker.Container,
  machine: string,
): Promise<void> {
  const stream = (await container.attach({ stream: true, stdout: true, stderr: true })) as Duplex;
  const lines: string[] = [];
  const ready = Promise.withResolvers<void>();
  const ends = demultiplex(docker, stream).map((input) =>
    once(
      createInterface({ input }).on('line', (line) => {
        lines.push(line);
        if (line === 'ready') ready.resolve();
      }),
      'close',
    ),
  );
  const answered = Promise.race([ready.promise, Promise.allSettled(ends)]);
  try {
    await container.start();
    await withTimeout(monotonicClock, answered, READY_WITHIN_MS, `${machine} to boot`);
  } finally {
    stream.destroy();
  }
  if (lines.includes('ready')) return;
  throw new HarnessError('BOOT', `${machine} does not boot: ${lines.join('; ') || 'no output'}`, {
    hint: 'See docs/reference/ansible-machines.md for what the host needs.',
  });
}

const LINES = 15;

/**
 * The last lines of a build's output, without colours, and with only the last state of a progress
 * bar.
 */
export const buildOutputTail = (output: string): readonly string[] =>
  stripVTControlCharacters(output)
    .split('\n')
    .flatMap((line) => line.split('\r').findLast((part) => part.trim() !== '') ?? [])
    .slice(-LINES);

/** One message of a pull, a build or an import. */
export interface DockerMessage {
  readonly id?: string;
  readonly status?: string;
  readonly stream?: string;
  readonly error?: string;
}

export interface FollowOptions {
  readonly onMessage?: (message: DockerMessage) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Waits for a pull, build or import to end. Rejects with Docker's error message if it fails. */
export function followProgress(
  docker: Docker,
  stream: NodeJS.ReadableStream,
  { onMessage = () => undefined, signal }: FollowOptions = {},
): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
    docker.modem.followProgress(
      stream,
      (error, messages: readonly DockerMessage[]) => {
        const failure = error?.message ?? messages.find((message) => message.error)?.error;
        if (failure === undefined) resolve();
        else reject(new HarnessError('ENGINE_JOB', failure, { hint: 'Run `blackstart doctor`.' }));
      },
      onMessage,
    );
  });
}
