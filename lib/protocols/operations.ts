import { messageOf, UsageError } from '../core/errors/errors.ts';
import type { Json } from '../history/format/values.ts';
import type { ElementRange } from '../history/set-reads.ts';
import type { Operation, WorkloadSettings } from '../model/scenario/system.ts';
import type { Members } from './members.ts';
import type { Execute } from './session.ts';

/** The commands that the data model `set` needs. */
export interface SetCommands<C> {
  add(connection: C, element: number): Promise<unknown>;
  /** Without a range, it returns all elements. */
  read(connection: C, range?: ElementRange): Promise<readonly number[]>;
}

export const setOperations =
  <C>({ add, read }: SetCommands<C>): Execute<C> =>
  async (connection, { f, value }) => {
    if (f === 'read') return readRanges(value, (range) => read(connection, range));
    await add(connection, Number(value));
    return undefined;
  };

/** The result of a set's operation `read`. Its value is a list of ranges, or null for the whole set. */
export async function readRanges(
  value: Json,
  read: (range?: ElementRange) => Promise<readonly number[]>,
): Promise<number[]> {
  if (!Array.isArray(value)) return [...(await read())];
  let elements: number[] = [];
  for (const range of value) {
    const [from, until] = [range].flat();
    elements = elements.concat(await read([Number(from), Number(until)]));
  }
  return elements;
}

/** The commands that the data model `register` needs. A register that was never written is null. */
export interface RegisterCommands<C> {
  read(connection: C, key: number): Promise<number | null>;
  write(connection: C, key: number, value: number): Promise<unknown>;
  /** Atomic. Resolves to whether the register had the expected value. */
  compareAndSet(
    connection: C,
    key: number,
    expected: number | null,
    value: number,
  ): Promise<boolean>;
}

export const registerOperations =
  <C>({ read, write, compareAndSet }: RegisterCommands<C>): Execute<C> =>
  async (connection, { f, value }) => {
    if (!Array.isArray(value)) throw new TypeError(`${f}: expected a list, found ${value}`);
    const [first, second, third] = value;
    const key = Number(first);
    switch (f) {
      case 'read':
        return read(connection, key);
      case 'write':
        await write(connection, key, Number(second));
        return undefined;
      case 'cas': {
        const expected = second === null ? null : Number(second);
        return (await compareAndSet(connection, key, expected, Number(third)))
          ? undefined
          : 'mismatch';
      }
      default:
        throw new RangeError(`register: expected read, write or cas, found ${f}`);
    }
  };

/**
 * Ends a run from `prepare`, if the server will never accept the workload.
 *
 * @param hint a sentence that names the option to change
 */
export const workloadRefused = (
  { name, mask }: Pick<Members, 'name' | 'mask'>,
  cause: unknown,
  hint: string,
): UsageError =>
  new UsageError(`${name} refuses the workload: ${mask(messageOf(cause))}`, { hint, cause });

/** The two commands that the data model `cache` needs of a connection. */
export interface CacheCommands {
  get(key: string): Promise<string | undefined>;
  set(key: string, value: string): Promise<unknown>;
}

export const cacheKey = ({ keyPrefix }: WorkloadSettings, number: number): string =>
  `${keyPrefix}${number}`;

/** The version, padded to the size of an entry. */
export const cacheEntry = ({ valueBytes }: WorkloadSettings, version: number): string =>
  `${version} `.padEnd(Number(valueBytes), 'x');

/** Returns -1 for a value that this workload did not write. */
const versionOf = (value: string): number => Number(value.match(/^(\d+) x*$/)?.[1] ?? -1);

/**
 * An operation of the data model `cache`. `update` stores an entry. `fetch` gets one, and on a miss
 * creates and stores it, as an application does. Each entry identifies the operation that wrote it.
 */
export function cacheTask(
  { f, value }: Operation,
  settings: WorkloadSettings,
  keyOf: typeof cacheKey = cacheKey,
): { readonly key: string; readonly run: (cache: CacheCommands) => Promise<Json | undefined> } {
  if (f !== 'fetch' && f !== 'update')
    throw new RangeError(`a cache supports fetch and update, not ${f}`);
  if (!Array.isArray(value)) throw new TypeError(`${f}: expected a list, found ${value}`);
  const key = keyOf(settings, Number(value[0]));
  return {
    key,
    run: async (cache) => {
      const found = f === 'fetch' ? await cache.get(key) : undefined;
      if (found !== undefined) return { found: versionOf(found), stored: false };
      await cache.set(key, cacheEntry(settings, Number(value[1])));
      return f === 'fetch' ? { found: null, stored: true } : undefined;
    },
  };
}
