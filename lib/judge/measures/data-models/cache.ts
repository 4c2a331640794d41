import { z } from 'zod';
import {
  countBefore,
  groupedBy,
  indexedBy,
  type Sequence,
  sortedBy,
} from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import {
  findMissingResult,
  outcomeOf,
  type ParsedOperation,
  parseOperations,
} from '../history/parse-operations.ts';
import { type Count, defineChecks } from './checks.ts';

/** The key of the entry, and the version that the operation creates. */
const entry = z.tuple([z.int(), z.int()]);

/**
 * The data model `cache`. `update` stores an entry. `fetch` reads an entry, and on a miss creates
 * and stores it. `found` is the version that was read: null for a miss, -1 for a value that is not
 * a valid entry.
 */
export const cacheSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('update'), value: entry, answer: z.undefined().optional() }),
  z.object({
    f: z.literal('fetch'),
    value: entry,
    answer: z.object({ found: z.int().nullable(), stored: z.boolean() }).optional(),
  }),
]);

type CacheOperation = z.infer<typeof cacheSchema>;

/** A fetch that got a response. */
interface Fetch {
  readonly id: number;
  readonly key: number;
  /** Null for a miss. */
  readonly found: number | null;
  readonly askedAt: number;
  readonly position: number;
}

/** An operation that stored, or may have stored, a version of an entry. */
interface Store {
  readonly f: CacheOperation['f'];
  readonly key: number;
  readonly version: number;
  readonly begunAt: number;
  /** Infinity if it was never acknowledged. */
  readonly storedAt: number;
}

interface Records {
  readonly fetches: Sequence<Fetch>;
  /** The operation that created a version. */
  readonly storeOf: (version: number) => Store | undefined;
  readonly updates: ReadonlyMap<number, Latest>;
  /** When the first version of an entry was acknowledged. */
  readonly firstStored: ReadonlyMap<number, number>;
}

/**
 * The updates of one entry in acknowledgement order. `begunAt` is the latest start time among the
 * updates so far.
 */
type Latest = readonly { readonly storedAt: number; readonly begunAt: number }[];

/**
 * The checks for a cache. A cache may evict any entry, so nothing counts as lost and there is no
 * final read. It must not return an entry that was replaced or never stored.
 */
export const cache = defineChecks<Records>({
  dataModel: 'cache',
  open,
  answers: { staleReads: staleOf, phantoms: phantomsOf, missed: missedOf },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const parsed = parseOperations(history, workload, cacheSchema);
  if (typeof parsed === 'string') return parsed;
  const silent = findMissingResult(parsed.filter(({ operation }) => operation.f === 'fetch'));
  if (silent !== undefined) return silent;
  const stores = parsed.map(storeIn).filter((one) => one !== undefined);
  const acknowledged = stores.filter(({ storedAt }) => storedAt < Infinity);
  const ofEach = [
    ...groupedBy(
      sortedBy(acknowledged, ({ storedAt }) => storedAt),
      ({ key }) => key,
    ),
  ];
  const storesOf = indexedBy(stores, ({ version }) => version);
  return {
    fetches: parsed.map(fetchIn).filter((one) => one !== undefined),
    storeOf: (version) => storesOf(version).at(-1),
    updates: new Map(ofEach.map(([key, own]) => [key, latestOf(own)])),
    firstStored: new Map(ofEach.map(([key, own]) => [key, own.at(0)?.storedAt ?? Infinity])),
  };
}

function storeIn({
  probe,
  operation: { f, value, answer },
}: ParsedOperation<CacheOperation>): Store | undefined {
  const outcome = outcomeOf(probe);
  const [key, version] = value;
  if (outcome === 'fail' || (f === 'fetch' && outcome === 'ok' && !answer?.stored))
    return undefined;
  const storedAt = outcome === 'ok' ? probe.settledAt : Number.POSITIVE_INFINITY;
  return { f, key, version, begunAt: probe.invokedAt, storedAt };
}

function fetchIn({ probe, operation }: ParsedOperation<CacheOperation>): Fetch | undefined {
  if (operation.f !== 'fetch' || probe.outcome !== 'ok' || operation.answer === undefined)
    return undefined;
  const { id, invokedAt: askedAt, settled: position } = probe;
  return { id, key: operation.value[0], found: operation.answer.found, askedAt, position };
}

/** @param stores in acknowledgement order */
function latestOf(stores: Sequence<Store>): Latest {
  let begunAt = Number.NEGATIVE_INFINITY;
  return Array.from(
    stores.filter(({ f }) => f === 'update'),
    (update) => {
      begunAt = Math.max(begunAt, update.begunAt);
      return { storedAt: update.storedAt, begunAt };
    },
  );
}

/**
 * A fetch is stale if its entry was stored before the start of an update that was acknowledged
 * before the fetch began.
 */
function staleOf({ fetches, storeOf, updates }: Records): Count {
  const stale = fetches.filter(({ key, found, askedAt }) => {
    const made = found === null ? undefined : storeOf(found);
    if (made === undefined || made.key !== key) return false;
    const own = updates.get(key) ?? [];
    const before = own[countBefore(own, ({ storedAt }) => storedAt < askedAt) - 1];
    return before !== undefined && made.storedAt < before.begunAt;
  });
  return judged(fetches, stale, 'returned an outdated entry');
}

function phantomsOf({ fetches, storeOf }: Records): Count {
  const phantoms = fetches.filter(
    ({ key, found }) => found !== null && storeOf(found)?.key !== key,
  );
  return judged(fetches, phantoms, 'returned a value that was never stored under that key');
}

/** Only cache hits are evidence about stale and phantom entries. Misses are not. */
function judged(fetches: Sequence<Fetch>, bad: Sequence<Fetch>, text: string): Count {
  const hits = fetches.filter(({ found }) => found !== null).length;
  return {
    value: bad.length,
    evidence: Array.from(bad, ({ position }) => position),
    note: [
      `of ${hits} cache hits, ${bad.length} ${text}`,
      ...bad.slice(0, 3).map(({ id, key, found }) => `#${id} found ${found} in entry ${key}`),
    ].join('; '),
    missing: hits === 0 ? 'there were no cache hits to check' : undefined,
  };
}

/** A fetch of an entry that was never stored does not count as a miss. */
function missedOf({ fetches, firstStored }: Records): Count {
  const due = fetches.filter(
    ({ key, askedAt }) => (firstStored.get(key) ?? Number.POSITIVE_INFINITY) < askedAt,
  );
  const missed = due.filter(({ found }) => found === null);
  const hits = due.length - missed.length;
  return {
    value: missed.length,
    evidence: Array.from(missed, ({ position }) => position),
    note: `${hits} of ${due.length} fetches found a previously stored entry`,
    missing: due.length === 0 ? 'no entry was fetched after it had been stored' : undefined,
  };
}
