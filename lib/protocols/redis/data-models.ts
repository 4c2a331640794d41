import type { Machine } from '../../model/cluster/machine.ts';
import type { DataModel } from '../../model/scenario/system.ts';
import { SEGMENT_ELEMENTS, segmentOf } from '../../model/scenario/workload.ts';
import { inPages, PAGE_ELEMENTS } from '../final-read.ts';
import { registerOperations, setOperations } from '../operations.ts';
import type { Execute } from '../session.ts';
import { awaitCaughtUp } from './caught-up.ts';
import { type Connection, texts } from './connection.ts';
import type { RedisAccess } from './session.ts';

const KEY = 'elements';
/** How many elements a read checks on each side of a range. */
const MARGIN = 100;
const READ_WITHIN_MS = 10_000;

/**
 * The `set` data model, stored as a list: add is RPUSH, read is one LRANGE. A Redis set would hide
 * an element that is written twice; a list shows it.
 */
export function redisSet(access: RedisAccess): DataModel {
  const operations = setAt(KEY);
  return {
    readsRanges: true,
    prepare: async () => undefined,
    open: (machines, options) => access.open(machines, options, operations),
    readAll: (machine) => readAll(machine, access),
  };
}

/**
 * The operations on the list at a key. All its clients must share them.
 *
 * A list is read by index, not by value. So this notes at which indexes the elements of each segment
 * were written or seen. An element has the same index on every node, until a user's command removes
 * or inserts another. A read is therefore repeated with wider margins until both ends are outside its
 * range. Its result comes from one LRANGE, because elements can move between two.
 */
export function setAt(key: string): Execute<Connection> {
  const indexes = new Map<number, { first: number; last: number }>();
  const note = (element: number, index: number): void => {
    const span = indexes.getOrInsert(segmentOf(element), { first: index, last: index });
    span.first = Math.min(span.first, index);
    span.last = Math.max(span.last, index);
  };
  const readList = async ({ call }: Connection, first: number, last: number): Promise<number[]> => {
    const elements = texts(await call('LRANGE', key, first, last)).map(Number);
    for (const [offset, element] of elements.entries()) note(element, first + offset);
    return elements;
  };
  return setOperations({
    add: async ({ call }, element) => note(element, Number(await call('RPUSH', key, element)) - 1),
    read: async (connection, range) => {
      if (range === undefined) return readList(connection, 0, -1);
      const isWanted = (element: number): boolean => range[0] <= element && element < range[1];
      const spans = [...indexes]
        .filter(([segment]) => isWanted(segment * SEGMENT_ELEMENTS))
        .map(([, span]) => span);
      if (spans.length === 0) return [];
      const first = Math.min(...spans.map((span) => span.first));
      const last = Math.max(...spans.map((span) => span.last));
      for (let margin = MARGIN; ; margin *= 2) {
        const [start, end] = [Math.max(0, first - margin), last + margin];
        const found = await readList(connection, start, end);
        const startsBefore =
          start === 0 ||
          (found.length > 0 && found.slice(0, MARGIN).every((element) => element < range[0]));
        const endsAfter =
          start + found.length <= end ||
          found.slice(-MARGIN).every((element) => element >= range[1]);
        if (startsBefore && endsAfter) return found.filter(isWanted);
      }
    },
  });
}

async function readAll(machine: Machine, access: RedisAccess): Promise<readonly number[]> {
  const connection = await access.connect(machine, READ_WITHIN_MS);
  try {
    await awaitCaughtUp(machine, connection, access);
    return await readElements(connection, KEY);
  } finally {
    connection.destroy();
  }
}

/** For a final read. */
export const readElements = ({ call }: Connection, key: string): Promise<readonly number[]> =>
  inPages(async ({ length }) =>
    texts(await call('LRANGE', key, length, length + PAGE_ELEMENTS - 1)).map(Number),
  );

/** An atomic compare-and-set. A register that was never written compares as ''. */
const COMPARE_AND_SET = `
if (redis.call('GET', KEYS[1]) or '') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return 1`;

/**
 * The `register` data model: plain keys. Compare-and-set is a Lua script, which Redis runs
 * atomically.
 */
export const redisRegister = (access: RedisAccess): DataModel => ({
  prepare: async () => undefined,
  open: (machines, options) => access.open(machines, options, registersAt('register')),
});

/** The operations on registers whose keys start with a prefix. */
export const registersAt = (prefix: string): Execute<Connection> =>
  registerOperations({
    read: async ({ call }, key) => {
      const found = await call('GET', `${prefix}:${key}`);
      return found === null ? null : Number(found);
    },
    write: ({ call }, key, value) => call('SET', `${prefix}:${key}`, value),
    compareAndSet: async ({ call }, key, expected, value) =>
      (await call('EVAL', COMPARE_AND_SET, 1, `${prefix}:${key}`, expected ?? '', value)) === 1,
  });
