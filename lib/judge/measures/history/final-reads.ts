import { memberOf } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { Json } from '../../../history/format/values.ts';
import { rebuiltMachinesOf } from '../../../history/harness-log.ts';
import type { EventOf } from '../../../history/history.ts';
import { excusedMachinesIn, skipsRestart } from '../../verdict/down-nodes.ts';

/** The data on one machine at the end of the run. */
export interface FinalRead<Element = Json> {
  readonly machine: string;
  readonly pass: EventOf<'final-read'>['pass'];
  readonly elements: readonly Element[];
  /** Set if the node stores only a part of the data. */
  readonly shard?: string;
  /** The time of the read, on the history's clock. */
  readonly at: number;
  /** Position of the event. */
  readonly evidence: number;
}

export interface FinalReads<Element = Json> {
  readonly reads: readonly FinalRead<Element>[];
  /**
   * What the nodes that Blackstart rebuilt held until then. Such a node had not caught up, so it may
   * lack the latest writes. `pass` is that of the node's next read.
   */
  readonly beforeRebuild: readonly FinalRead<Element>[];
  /** The passes in which every node was read. */
  readonly whole: readonly FinalRead['pass'][];
  /** Why the final reads are incomplete. Undefined if every node was read in every pass. */
  readonly missing: string | undefined;
}

/** The passes of final reads that a run makes. */
export const passesOf = (history: History): readonly FinalRead['pass'][] =>
  history.header.finalRestart === false || skipsRestart(history) ? ['live'] : ['live', 'restarted'];

/**
 * The final reads of a workload, and whether they are complete: every node, in every pass, and
 * before its rebuild. A read with an element that does not fit the data model counts as missing.
 */
export function finalReads<Element extends Json>(
  history: History,
  facts: WorkloadFacts,
  isElement: (element: Json) => element is Element,
): FinalReads<Element> {
  const { events } = history;
  const machines = membersAtEnd(history, facts);
  const recorded = events
    .recorded('final-read')
    .filter(({ event: { workload } }) => workload === facts.name);
  const readsIn = (elementsOf: (event: EventOf<'final-read'>) => readonly Json[] | undefined) =>
    recorded.flatMap(({ event, position: evidence }) => {
      const { machine, pass, shard, t: at } = event;
      const elements = elementsOf(event);
      return elements?.every(isElement) === true
        ? [{ machine, pass, elements, at, evidence, ...(typeof shard === 'string' && { shard }) }]
        : [];
    });
  const reads = readsIn(({ elements }) => elements);
  const beforeRebuild = readsIn((event) => event.beforeRebuild?.elements);
  const passes = passesOf(history);
  const down = excusedMachinesIn(history, facts.system);
  const lacksShard = recorded.some(
    ({ event: { shard, pass } }) =>
      typeof shard === 'string' &&
      !reads.some((read) => read.shard === shard && read.pass === pass),
  );
  const excused = recorded
    .filter(
      ({ event: { machine, shard, skipped } }) =>
        reads.length > 0 &&
        (shard === null || ((down.includes(machine) || skipped !== undefined) && !lacksShard)),
    )
    .map(({ event }) => event.machine);
  const absent = passes.flatMap((pass) =>
    machines
      .filter((machine) => !excused.includes(machine))
      .filter((machine) => !reads.some((read) => read.machine === machine && read.pass === pass))
      .map((machine) => {
        const failed = recorded.find(
          ({ event }) => event.machine === machine && event.pass === pass,
        );
        const why = failed?.event.error?.message ?? failed?.event.skipped;
        const place = placeOf({ machine, pass });
        return { pass, place: why === undefined ? place : `${place}: ${why}` };
      }),
  );
  const places = [
    ...absent.map(({ place }) => place),
    ...[...new Set(rebuiltMachinesOf(history))]
      .filter((machine) => machines.includes(machine))
      .flatMap((machine) => unreadBeforeRebuild(machine, recorded, beforeRebuild)),
  ];
  const neverSteady = events
    .of('steadiness')
    .some(({ index, steady }) => index === undefined && !steady);
  return {
    // If a shard was not read, any missing element may be on it. So the reads of the other shards
    // are dropped.
    reads: lacksShard ? reads.filter(({ shard }) => shard === undefined) : reads,
    beforeRebuild,
    whole: passes.filter((pass) => !absent.some((one) => one.pass === pass)),
    missing:
      places.length === 0
        ? undefined
        : neverSteady && recorded.length === 0
          ? 'no final reads were made, because the cluster never became steady and no fault was injected'
          : `no final read of ${places.join(', ')}`,
  };
}

/** The machines that must be read. If all were retired, their reads are missing. */
function membersAtEnd(
  { header, events }: History,
  { machines = header.topology.machines, nodes = [] }: WorkloadFacts,
): readonly string[] {
  const { absent = [] } = events.of('phase').at(-1) ?? {};
  const gone = nodes.filter((path) => absent.includes(path)).map((path) => path.split('/')[0]);
  return gone.length === nodes.length ? machines : machines.filter((name) => !gone.includes(name));
}

/** Names the reads that should have been made before a machine was rebuilt, and are missing. */
function unreadBeforeRebuild(
  machine: string,
  recorded: readonly { readonly event: EventOf<'final-read'>; readonly position: number }[],
  made: readonly FinalRead<unknown>[],
): readonly string[] {
  const place = placeBeforeRebuild({ machine });
  const tried = recorded.filter(({ event }) => event.machine === machine && event.beforeRebuild);
  if (tried.length === 0) return [place];
  return tried
    .filter(({ position }) => !made.some(({ evidence }) => evidence === position))
    .map(({ event }) => event.beforeRebuild?.error?.message)
    .map((why) => (why === undefined ? place : `${place}: ${why}`));
}

const contents = new WeakMap<readonly Json[], (value: unknown) => boolean>();

/** Whether a read has a number. The reads of healthy nodes share their list, which is sorted once. */
export const heldIn = ({ elements }: Pick<FinalRead, 'elements'>): ((value: unknown) => boolean) =>
  contents.getOrInsertComputed(elements, () => memberOf(elements.every(isNumber) ? elements : []));

export const isNumber = (element: Json): element is number => typeof element === 'number';

/** Names a final read in notes, for example `galera-1 (live)`. */
export const placeOf = ({ machine, pass }: Pick<FinalRead, 'machine' | 'pass'>): string =>
  `${machine} (${pass})`;

/** Like `placeOf`, for a read of `beforeRebuild`. */
export const placeBeforeRebuild = ({ machine }: Pick<FinalRead, 'machine'>): string =>
  `${machine} (before its rebuild)`;

/** The keys that are on some machines but not on others, within one pass of final reads. */
export function differing<Element, Key>(
  reads: readonly FinalRead<Element>[],
  keyOf: (element: Element) => Key,
): readonly Key[] {
  const passes = [...Map.groupBy(reads, ({ pass }) => pass).values()];
  return [...new Set(passes.flatMap((pass) => differingIn(pass, keyOf)))];
}

function differingIn<Element, Key>(
  reads: readonly FinalRead<Element>[],
  keyOf: (element: Element) => Key,
): readonly Key[] {
  const copies = new Map<Key, number>();
  for (const { elements } of reads) {
    for (const key of new Set(elements.map(keyOf))) copies.set(key, (copies.get(key) ?? 0) + 1);
  }
  return [...copies].filter(([, count]) => count < reads.length).map(([key]) => key);
}

/** Why the final reads cannot differ, or undefined if they can. */
export function whyNeverDiffering(reads: readonly FinalRead<unknown>[]): string | undefined {
  const hasCopies = reads.some(({ machine, shard }) =>
    reads.some((other) => other.machine !== machine && (other.shard ?? shard) === shard),
  );
  return hasCopies ? undefined : 'only one node keeps the data';
}
