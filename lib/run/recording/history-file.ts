import { createReadStream } from 'node:fs';
import { type HarnessError, UsageError } from '../../core/errors/errors.ts';
import type { History } from '../../history/events.ts';
import type { Header } from '../../history/format/header.ts';
import type { HistoryEvent, Recorder } from '../../history/history.ts';
import { storedLine } from '../../history/history.ts';
import { HistoryParser } from '../../history/parse.ts';
import { useSmallHeap } from '../../platforms/docker/host/real-time.ts';
import { appendToReportFile, openReportFile } from '../store/report-file.ts';
import { type AppendedFile, withBufferedWrites } from './appended-file.ts';

/** A recorder that writes to a file. An event is buffered for at most 100 ms. */
export interface HistoryFile extends Recorder, AsyncDisposable, Pick<AppendedFile, 'rest'> {}

/** Events after which the file is synced, because the measures cannot do without them. */
const synced: ReadonlySet<HistoryEvent['type']> = new Set(['phase', 'injected', 'healed', 'end']);

/**
 * Creates a history file. If the harness is killed, only the last few events are lost.
 *
 * @param onFailure gets the first failure to write an event
 * @throws HarnessError if the header cannot be written
 */
export function createHistoryFile(
  path: string,
  header: Header,
  onFailure: (error: HarnessError) => void = () => {},
): HistoryFile {
  const file = withBufferedWrites(openReportFile(path, { flags: 'ax', onFailure }));
  try {
    appendToReportFile(path, lineOf(header));
  } catch (error) {
    void file[Symbol.asyncDispose]();
    throw error;
  }
  let closed = false;
  return {
    record: (event) => {
      // A last log line may still arrive when the run is over and its containers are gone.
      if (closed) return;
      if (!synced.has(event.type)) return file.append(lineOf(event));
      file.appendAndSync(lineOf(event)).catch(() => 'onFailure has got it');
    },
    rest: file.rest,
    [Symbol.asyncDispose]: async () => {
      closed = true;
      await file[Symbol.asyncDispose]();
    },
  };
}

const lineOf = (line: Header | HistoryEvent): string => `${storedLine(line)}\n`;

/** How much of a file is read, and parsed, at a time. */
const CHUNK_BYTES = 2 ** 20;
/** A history of more chunks is that of a long run. */
const LONG_RUN_CHUNKS = 32;
const LINE_END = 0x0a;

/**
 * Reads a history file in chunks. See `HistoryParser` for damaged files.
 *
 * @param rest the end of the history, if the file could not take it
 */
export async function readHistoryFile(path: string, rest = ''): Promise<History> {
  const parser = new HistoryParser(path);
  for await (const text of wholeLines(path, rest)) parser.push(text);
  return parser.finish();
}

/** Yields chunks that end at a line end. The last chunk ends at the end of the file. */
async function* wholeLines(path: string, rest: string): AsyncGenerator<string> {
  let begun: Buffer[] = [];
  for await (const chunk of chunksOf(path)) {
    const end = chunk.lastIndexOf(LINE_END);
    if (end === -1) {
      begun.push(chunk);
      continue;
    }
    yield Buffer.concat([...begun, chunk.subarray(0, end)]).toString('utf8');
    begun = [chunk.subarray(end + 1)];
  }
  const last = Buffer.concat([...begun, Buffer.from(rest.trimEnd())]);
  if (last.length > 0) yield last.toString('utf8');
}

async function* chunksOf(path: string): AsyncGenerator<Buffer> {
  const stream = createReadStream(path, { highWaterMark: CHUNK_BYTES });
  try {
    let count = 0;
    for await (const chunk of stream) {
      if (++count === LONG_RUN_CHUNKS) useSmallHeap();
      yield chunk;
    }
  } catch (cause) {
    throw new UsageError(`${path}: expected a readable history file, found none`, {
      hint: 'Use the history.jsonl of a run. `ls reports` shows all runs.',
      cause,
    });
  }
}
