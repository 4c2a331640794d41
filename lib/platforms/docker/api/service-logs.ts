import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import type Docker from 'dockerode';
import { demultiplex } from './demultiplex.ts';

export interface FollowOptions {
  readonly docker: Docker;
  readonly container: Docker.Container;
  /**
   * Unix time in seconds, with a fraction. Earlier lines are skipped, because they were already
   * read.
   */
  readonly since: number;
  readonly onLine: (line: string) => void;
  /** Whether the container has a TTY, so that stdout and stderr are one stream. */
  readonly terminal?: boolean;
}

/** Logs that are being followed. */
export interface Following {
  /** Resolves when the container has exited and its last line was delivered. */
  readonly ended: Promise<void>;
}

/**
 * Calls back for each line that a container writes, until it exits. Colour codes are removed,
 * because only a terminal can show them and they break matching at word boundaries.
 */
export async function followLogs(options: FollowOptions): Promise<Following> {
  const { docker, container, since, onLine, terminal = false } = options;
  const raw = await container.logs({ follow: true, stdout: true, stderr: true, since });
  const streams = terminal ? [raw] : demultiplex(docker, raw);
  const outputs = streams.map((output) => {
    const lines = createInterface({ input: output }).on('line', (line) =>
      onLine(stripVTControlCharacters(line)),
    );
    return new Promise<void>((resolve) => lines.once('close', resolve));
  });
  return { ended: Promise.all(outputs).then(() => undefined) };
}
