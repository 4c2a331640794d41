import { z } from 'zod';
import { concatenated, groupedBy, memberOf, type Sequence } from '../../../core/sequence.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { shortList } from '../../../core/text/wording.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { elementsIn, type StoredSetRead, setReadSchema } from '../../../history/set-reads.ts';
import { EXAMPLES } from '../../checkers/examples.ts';
import { checkSet } from '../../checkers/set/check.ts';
import type { ReadReference, SetResult } from '../../checkers/set/types.ts';
import {
  type FinalRead,
  type FinalReads,
  finalReads,
  heldIn,
  isNumber,
  placeBeforeRebuild,
  placeOf,
  whyNeverDiffering,
} from '../history/final-reads.ts';
import { parseOperations } from '../history/parse-operations.ts';
import { type Probe, positionsOf } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';
import { isInLastPass, lossAmong, type Place, whyNeverLost } from './loss.ts';

/** The data model `set`: `add` adds a number, and `read` returns all numbers, or those in some ranges. */
export const setSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('add'), value: z.number() }),
  z.object({ f: z.literal('read'), value: z.null() }),
]);

interface Records extends SetRecords {
  readonly adds: Sequence<Added>;
  readonly finals: readonly FinalRead<number>[];
  readonly rebuilt: readonly RebuiltNode[];
  /** The positions of the reads that returned an element that is no number. */
  readonly garbled: readonly number[];
}

/** The checks for a set. Each node must have all elements, or all of its shard. */
export const set = defineChecks<Records>({
  dataModel: 'set',
  open,
  answers: {
    lost: lostOf,
    phantoms: phantomsOf,
    divergence: divergenceOf,
    duplicates: duplicatesOf,
    flicker: flickerOf,
    staleReads: staleReadsOf,
  },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const parsed = parseOperations(history, workload, setSchema);
  if (typeof parsed === 'string') return parsed;
  const atEnd = finalReads(history, workload, isNumber);
  const { missing } = atEnd;
  const finals = atEnd.reads.map((read) => withOtherShards(read, atEnd.reads));
  const probes = parsed.map(({ probe }) => probe);
  const adds = probes.filter((probe): probe is Added => probe.f === 'add');
  const answered = probes.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  const reads = answered
    .filter(
      (probe): probe is Probe & { answer: StoredSetRead } =>
        setReadSchema.safeParse(probe.answer).success,
    )
    .map(({ id, invokedAt, settledAt, answer }) => ({
      id,
      invokedAt,
      settledAt,
      within: Array.isArray(answer) ? undefined : answer.within,
      get elements() {
        return elementsIn(answer);
      },
    }));
  return {
    adds,
    finals,
    rebuilt: rebuiltNodes(adds, atEnd),
    garbled: [
      ...positionsOf(
        [...answered.filter(({ answer }) => isGarbled(answer)).map(({ id }) => id)],
        probes,
      ),
      ...history.events
        .recorded('final-read')
        .filter(({ event }) => event.workload === workload.name && isGarbled(event))
        .map(({ position }) => position),
    ],
    missing,
    reads: reads.length,
    malformed: answered.length - reads.length,
    result: checkSet({ adds, reads, finalReads: finals }),
    probes,
  };
}

/** A client turns a stored element that is no number into NaN, and a history stores that as null. */
function isGarbled(read: unknown): boolean {
  const elements = typeof read === 'object' && read && 'elements' in read ? read.elements : read;
  return Array.isArray(elements) && (elements.includes(null) || elements.includes(Number.NaN));
}

/**
 * Adds to a shard's read the elements that only other shards have. An element that is then still
 * missing was lost by this node, or by every shard.
 */
function withOtherShards(
  read: FinalRead<number>,
  all: readonly FinalRead<number>[],
): FinalRead<number> {
  if (read.shard === undefined) return read;
  const parts = all.filter(({ pass, shard }) => pass === read.pass && shard !== undefined);
  const own = parts.filter(({ shard }) => shard === read.shard).map(heldIn);
  const others = parts.filter(({ shard }) => shard !== read.shard);
  const foreign = others.flatMap(({ elements }, place) => {
    const known = [...own, ...others.slice(0, place).map(heldIn)];
    return [...new Set(elements.filter((element) => !known.some((has) => has(element))))];
  });
  return { ...read, elements: read.elements.concat(foreign) };
}

function lostOf({ adds, finals, rebuilt, missing }: Records): Count {
  const acknowledged = adds.filter(({ outcome }) => outcome === 'ok');
  const withGaps = rebuilt.filter(({ lacking }) => lacking.size > 0);
  return {
    ...lossAmong(acknowledged, [
      ...withGaps.map(placeOfRebuilt),
      ...finals.map((read) => placeIn(read, finals)),
    ]),
    missing,
    notApplicable: whyNeverLost(adds),
  };
}

const placeOfRebuilt = ({ place, read, lacking }: RebuiltNode): Place => ({
  name: place,
  evidence: [read.evidence],
  lacks: ({ value }) => typeof value === 'number' && lacking.has(value),
});

function placeIn(read: FinalRead<number>, all: readonly FinalRead<number>[]): Place {
  const isHeld = heldIn(read);
  return {
    name: placeOf(read),
    isLastCopy: isInLastPass(read, all),
    evidence: [read.evidence],
    lacks: ({ value }) => !isHeld(value),
  };
}

function phantomsOf({ adds, finals, rebuilt, garbled, result, probes, missing }: Records): Count {
  const isPossible = memberOf(
    adds.filter(({ outcome }) => outcome !== 'fail').map(({ value }) => value),
  );
  const indeterminate = valuesOf(
    adds.filter(({ outcome }) => outcome === 'info' || outcome === 'open'),
  );
  const all = [...rebuilt, ...finals.map((read) => ({ read, place: placeOf(read) }))];
  const isPhantom = (element: number): boolean => !isPossible(element);
  const found = [...new Set(all.flatMap(({ read }) => read.elements.filter(isPhantom)))];
  const withPhantoms = all.filter(({ read }) => read.elements.some(isPhantom));
  const where =
    withPhantoms.length < all.length
      ? ` on ${shortList(withPhantoms.map(({ place }) => place))}`
      : '';
  const recovered = [...indeterminate].filter((element) =>
    finals.some((read) => heldIn(read)(element)),
  );
  // A node may serve a wrong value for a while, and be repaired before its final read.
  const atEnd = new Set(found);
  const served = result.neverSent.flatMap(({ value, seen }) =>
    'read' in seen && !atEnd.has(value) ? { value, id: seen.read } : [],
  );
  const notes = [
    ...(found.length > 0 ? [`${examplesOf(found)}${where}`] : []),
    ...(served.length > 0
      ? [`${examplesOf(served.map(({ value }) => value))} in reads under load`]
      : []),
    ...(garbled.length > 0 ? ['a read returned an element that is no number'] : []),
  ];
  return {
    value: found.length + served.length + Math.sign(garbled.length),
    evidence: [
      ...new Set([
        ...withPhantoms.map(({ read }) => read.evidence),
        ...positionsOf(
          served.slice(0, EXAMPLES).map(({ id }) => id),
          probes,
        ),
        ...garbled.slice(0, EXAMPLES),
      ]),
    ],
    note:
      notes.join('; ') ||
      `${recovered.length} of ${indeterminate.size} writes with an unknown outcome were applied`,
    missing,
  };
}

function divergenceOf({ finals, rebuilt, missing }: Records): Count {
  const atEnd = differingElements(finals);
  const diverged = rebuilt.filter(({ own, lacking }) => own.length + lacking.size > 0);
  const found = [
    ...new Set([...atEnd, ...diverged.flatMap(({ own, lacking }) => [...own, ...lacking])]),
  ];
  const reads = [...diverged.map(({ read }) => read), ...(atEnd.length > 0 ? finals : [])];
  return {
    value: found.length,
    evidence: [...new Set(reads.map(({ evidence }) => evidence))],
    note: [
      ...(found.length > 0 ? [examplesOf(found)] : []),
      ...rebuilt.flatMap(differencesOf),
    ].join('; '),
    missing,
    notApplicable: whyNeverDiffering(finals),
  };
}

/** The elements that are on some machines but not on others, within one pass of final reads. */
function differingElements(finals: readonly FinalRead<number>[]): readonly number[] {
  const found = [...Map.groupBy(finals, ({ pass }) => pass).values()].flatMap((pass) => {
    const distinct = [...new Set(pass.map(({ elements }) => elements))];
    const all = distinct.map((elements) => heldIn({ elements }));
    return (distinct.length > 1 ? distinct : []).flatMap((elements) =>
      elements.filter((element) => !all.every((has) => has(element))),
    );
  });
  return [...new Set(found)];
}

const examplesOf = (elements: readonly number[]): string =>
  `for example ${elements.slice(0, 5).join(', ')}`;

function differencesOf({ place, own, lacking, undecided }: RebuiltNode): readonly string[] {
  const parts = [
    ...(own.length > 0 ? [`had ${own.length} that no other node has`] : []),
    ...(lacking.size > 0 ? [`lacked ${lacking.size}`] : []),
    ...(undecided.length > 0
      ? [`had ${undecided.length} with an unknown outcome, which do not count`]
      : []),
  ];
  return parts.length === 0 ? [] : [`${place} ${parts.join(' and ')}`];
}

/** An attempt to add a number to a set. */
type Added = Probe & { readonly value: number };

/** How a node differed from the cluster before Blackstart rebuilt it. */
interface RebuiltNode {
  /** Its name in notes. */
  readonly place: string;
  readonly read: FinalRead<number>;
  /** The elements that no node has after the rebuild, except for `undecided`. */
  readonly own: readonly number[];
  /**
   * The elements that no node has after the rebuild, and whose write had an unknown outcome. An old
   * primary has such elements after every failover under load, and no client relies on them.
   */
  readonly undecided: readonly number[];
  /** The acknowledged elements that it lacked, if lag does not explain that. */
  readonly lacking: ReadonlySet<number>;
}

/** Compares each read before a rebuild with the final reads that follow it. */
function rebuiltNodes(
  adds: Sequence<Added>,
  { reads, beforeRebuild }: FinalReads<number>,
): readonly RebuiltNode[] {
  return beforeRebuild.map((read) => {
    const open = valuesOf(adds.filter(({ outcome }) => outcome === 'info' || outcome === 'open'));
    const isKept = heldInAny(reads.filter(({ pass }) => pass === read.pass));
    const discarded = read.elements.filter((element) => !isKept(element));
    const earlier = reads.filter(
      ({ machine, evidence }) => machine === read.machine && evidence < read.evidence,
    );
    return {
      place: placeBeforeRebuild(read),
      read,
      own: discarded.filter((element) => !open.has(element)),
      undecided: discarded.filter((element) => open.has(element)),
      lacking: lackingIn(read, adds, heldInAny(earlier)),
    };
  });
}

/**
 * The acknowledged elements that a node lacks, and that replication lag does not explain. A node
 * applies the writes of one server in that server's order. So a write is not just late if the node
 * has a later write of the same server, or if the node had this write before.
 */
function lackingIn(
  read: FinalRead<number>,
  adds: Sequence<Added>,
  wasHeld: (value: number) => boolean,
): ReadonlySet<number> {
  const isHeld = heldIn(read);
  const acknowledged = adds.filter(({ outcome }) => outcome === 'ok');
  const byServer = [...groupedBy(acknowledged, ({ machine }) => machine).values()];
  return valuesOf(
    concatenated(
      byServer.map((writes) => {
        const reachedAt = writes
          .filter(({ value }) => isHeld(value))
          .reduce((latest, { invokedAt }) => Math.max(latest, invokedAt), Number.NEGATIVE_INFINITY);
        return writes.filter(
          ({ value, settledAt }) => !isHeld(value) && (settledAt < reachedAt || wasHeld(value)),
        );
      }),
    ),
  );
}

const valuesOf = (adds: Sequence<Added>): ReadonlySet<number> =>
  new Set(adds.map(({ value }) => value));

const heldInAny =
  (reads: readonly FinalRead<number>[]) =>
  (value: number): boolean =>
    reads.some((read) => heldIn(read)(value));

/** The checked history of a set. */
interface SetRecords {
  readonly result: SetResult;
  /** The number of reads during the run that returned a set. */
  readonly reads: number;
  /** The number of reads that returned something else. */
  readonly malformed: number;
  /** Why the final reads are incomplete, if they are. */
  readonly missing: string | undefined;
  readonly probes: Sequence<Probe>;
}

/** Counts the elements that are stored more often than they were added. */
function duplicatesOf(records: SetRecords): Count {
  const { count, examples } = records.result.duplicates;
  return {
    value: count,
    evidence: examples.flatMap(({ seen }) =>
      'read' in seen ? positionsOf([seen.read], records.probes) : [seen.evidence],
    ),
    note: examples
      .slice(0, 3)
      .map(({ value, times, seen }) => `${value} appears ${times} times in ${formatRead(seen)}`)
      .join('; '),
    missing: unreadable(records) ?? records.missing,
  };
}

/**
 * Counts the elements that were read, were missing from a later read, and are present at the end.
 */
function flickerOf(records: SetRecords): Count {
  const { elements, examples } = records.result.flicker;
  return {
    value: elements,
    evidence: positionsOf(
      examples.flatMap(({ seenBy, absent }) => [seenBy, ...absent]),
      records.probes,
    ),
    note: examples
      .slice(0, 3)
      .map(({ value, durationMs }) => `${value} missing for up to ${formatMs(durationMs)}`)
      .join('; '),
    missing: unread(records) ?? unreadable(records) ?? records.missing,
  };
}

/** Counts the reads that missed a write which was acknowledged before they began. */
function staleReadsOf(records: SetRecords): Count {
  const { count, examples, worstStalenessMs } = records.result.staleReads;
  // An element that is lost has no lag.
  const worst = worstStalenessMs === 0 ? '' : `; worst lag: ${formatMs(worstStalenessMs)}`;
  return {
    value: count,
    evidence: positionsOf(
      examples.map(({ read }) => read),
      records.probes,
    ),
    note: `of ${records.reads} reads${worst}`,
    missing: unread(records) ?? unreadable(records) ?? records.missing,
  };
}

function unread({ reads, malformed }: SetRecords): string | undefined {
  return reads + malformed === 0 ? 'the set was not read during the run' : undefined;
}

function unreadable({ malformed }: SetRecords): string | undefined {
  return malformed > 0 ? `${malformed} reads did not return a set` : undefined;
}

const formatRead = (seen: ReadReference): string =>
  'read' in seen ? `read #${seen.read}` : placeOf(seen);
