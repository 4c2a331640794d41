import { closeSync, existsSync, openSync, readFileSync, readSync, rmSync } from 'node:fs';
import { writeErrorOf, writing } from '../../core/errors/write-errors.ts';
import { entryOf, type RunEntry } from '../../report/trend/nights.ts';
import { parseStoreLine } from '../../report/trend/parse-store.ts';
import { appendToReportFile } from './report-file.ts';

/** The bytes of one line of a store, with its line feed. */
export interface Place {
  readonly offset: number;
  readonly length: number;
}

export interface IndexedRun extends RunEntry, Place {}

export interface StoreIndex {
  /** By start time. If several lines describe the same run, the last one counts. */
  readonly entries: readonly IndexedRun[];
  /** One message for each line that could not be read. */
  readonly damage: readonly string[];
}

/** A line of the index: the place of a line of the store, and its run or what is wrong with it. */
type Row =
  | readonly [offset: number, length: number, problem: string]
  | readonly [
      offset: number,
      length: number,
      folder: string,
      scenario: string,
      startedAt: number,
      verdict: RunEntry['verdict'],
      asTrial: RunEntry['asTrial'],
      commit: string | null,
    ];

const indexPath = (store: string): string => store.replace(/\.jsonl$/, '.index');

export const removeIndex = (store: string): void =>
  writing(indexPath(store), () => rmSync(indexPath(store), { force: true }));

/**
 * Lists the runs of a store without reading it, because a year of large nightly runs is several gigabytes. The index
 * is a cache. Lines that it lacks are added, and it is made again if it does not fit the store.
 */
export function readIndex(store: string): StoreIndex {
  if (!existsSync(store)) return { entries: [], damage: [] };
  using file = openStore(store);
  const cached = cachedRows(indexPath(store));
  const last = cached?.at(-1);
  const fits =
    last !== undefined &&
    JSON.stringify(rowOf(file.read({ offset: last[0], length: last[1] }), last[0])) ===
      JSON.stringify(last);
  if (!fits) removeIndex(store);
  const rows = fits ? (cached ?? []) : [];
  let text = '';
  for (const { bytes, offset } of file.linesFrom(fits ? last[0] + last[1] : 0)) {
    const row = rowOf(bytes, offset);
    rows.push(row);
    // Another process may still be writing a line without its end.
    if (bytes.at(-1) === LINE_FEED) text += `${JSON.stringify(row)},\n`;
  }
  // A folder that is full or read-only can be read without this cache.
  if (text !== '') writeErrorOf(() => appendToReportFile(indexPath(store), text));
  return indexOf(rows);
}

/** Undefined if the file is missing, damaged or has a gap. Two processes may have added the same rows. */
function cachedRows(path: string): Row[] | undefined {
  try {
    const all: Row[] = JSON.parse(`[${readFileSync(path, 'utf8').slice(0, -2)}]`);
    let end = 0;
    return all.filter(([offset, length]) => {
      if (offset > end) throw new RangeError('a gap');
      const isNext = offset === end;
      if (isNext) end += length;
      return isNext;
    });
  } catch {
    return undefined;
  }
}

function rowOf(bytes: Buffer, offset: number): Row {
  const line = bytes.toString().trim();
  const run = line === '' ? '' : parseStoreLine(line);
  if (typeof run === 'string') return [offset, bytes.length, run];
  const { folder, scenario, startedAt, verdict, asTrial, commit = null } = entryOf(run);
  return [offset, bytes.length, folder, scenario, startedAt, verdict, asTrial, commit];
}

function indexOf(rows: readonly Row[]): StoreIndex {
  const byFolder = new Map<string, IndexedRun>();
  const damage: string[] = [];
  for (const [index, row] of rows.entries()) {
    if (row.length === 8) {
      const [offset, length, folder, scenario, startedAt, verdict, asTrial, stored] = row;
      const commit = stored ?? undefined;
      byFolder.set(folder, {
        offset,
        length,
        folder,
        scenario,
        startedAt,
        verdict,
        asTrial,
        commit,
      });
    } else if (row[2] !== '') damage.push(`line ${index + 1} ${row[2]}`);
  }
  const entries = [...byFolder.values()].sort(
    (one, other) => one.startedAt - other.startedAt || (one.folder < other.folder ? -1 : 1),
  );
  return { entries, damage };
}

const LINE_FEED = 10;
const CHUNK_BYTES = 2 ** 22;

export interface StoreFile extends Disposable {
  read(place: Place): Buffer;
  linesFrom(offset: number): Generator<{ readonly bytes: Buffer; readonly offset: number }>;
}

export function openStore(store: string): StoreFile {
  const file = openSync(store, 'r');
  const read = ({ offset, length }: Place): Buffer => {
    const bytes = Buffer.allocUnsafe(length);
    return bytes.subarray(0, readSync(file, bytes, 0, length, offset));
  };
  function* linesFrom(from: number): ReturnType<StoreFile['linesFrom']> {
    let [offset, rest] = [from, Buffer.alloc(0)];
    for (;;) {
      const chunk = read({ offset: offset + rest.length, length: CHUNK_BYTES });
      if (chunk.length === 0) break;
      rest = Buffer.concat([rest, chunk]);
      for (let end = rest.indexOf(LINE_FEED) + 1; end > 0; end = rest.indexOf(LINE_FEED) + 1) {
        yield { bytes: rest.subarray(0, end), offset };
        [offset, rest] = [offset + end, rest.subarray(end)];
      }
    }
    if (rest.length > 0) yield { bytes: rest, offset };
  }
  return { read, linesFrom, [Symbol.dispose]: () => closeSync(file) };
}
