import { z } from 'zod';
import {
  concatenated,
  indexedBy,
  memberOf,
  type Sequence,
  sortedBy,
} from '../../../core/sequence.ts';
import { checkQueue, type Delivery, type QueueResult } from '../../checkers/queue.ts';
import {
  type FinalRead,
  type FinalReads,
  finalReads,
  isNumber,
  passesOf,
} from '../history/final-reads.ts';
import { memoizePerWorkload } from '../history/memoize.ts';
import {
  findMissingResult,
  outcomeOf,
  type ParsedOperation,
  parseOperations,
} from '../history/parse-operations.ts';
import type { Probe } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';
import { lossAmong, type Place, whyNeverLost } from './loss.ts';

/**
 * The checks for a queue. A queue is one logical store, so its contents are the union of all
 * machines' reads in one pass. The last pass drains it.
 */
export const queue = defineChecks<QueueRecords>({
  dataModel: 'queue',
  open: (history, workload) => parseQueue(history, workload),
  answers: {
    lost: lostOf,
    phantoms: phantomsOf,
    duplicates: duplicatesOf,
    outOfOrder: outOfOrderOf,
  },
});

/** A message that cannot have been consumed must be in the queue in both passes. */
function lostOf(records: QueueRecords): Count {
  const { sends, deliveries, reads, whole, missing } = records;
  const taken = deliveries.filter(({ outcome }) => outcome !== 'fail').map(({ value }) => value);
  // Incomplete passes are skipped, because the message may be on a machine that was not read.
  const places = whole.map((pass) => {
    const isThere = memberOf(concatenated([taken, leftIn(records, [pass])]));
    return {
      pass,
      name: `the queue (${pass})`,
      evidence: reads.filter((read) => read.pass === pass).map(({ evidence }) => evidence),
      lacks: ({ value }: Probe) => !isThere(value),
    };
  });
  const confirmed = sends.filter(({ outcome }) => outcome === 'ok');
  const loss = lossAmong(confirmed, places);
  const live = records.drains.includes('live')
    ? undefined
    : places.find(({ pass }) => pass === 'live');
  const note = [loss.note, ...lossByPass(loss, live), ...uncertainties(records)].join('; ');
  return { ...loss, note, missing, notApplicable: whyNeverLost(sends) };
}

function lossByPass({ value, gone = [] }: Count, live: Place | undefined): readonly string[] {
  if (value === 0 || live === undefined) return [];
  const before = gone.filter((message) => live.lacks(message)).length;
  return [
    `lost during the run: ${before}, lost only in the final clean restart: ${value - before}`,
  ];
}

/** Notes on uncertainties that can hide a loss or cause a false one. */
function uncertainties({ result, receives }: QueueRecords): readonly string[] {
  const { count } = result.unsettled;
  const silent = receives.filter(({ operation: { answer } }) => answer === undefined).length;
  return [
    ...(count > 0 ? [`gone but possibly consumed: ${count}`] : []),
    ...(silent > 0 ? [`receives without a response: ${silent}`] : []),
  ];
}

function phantomsOf(records: QueueRecords): Count {
  const { reads, deliveriesOf, missing, result } = records;
  const left = leftIn(records, ['live', 'restarted']);
  const isChecked = left.every(memberOf(leftIn(records, records.drains)));
  const { count, examples } = (isChecked ? result : check(records, left)).unexpected;
  const found = new Set(examples.map(({ value }) => value));
  return {
    value: count,
    evidence: [
      ...[...found].flatMap((value) => positionsOf(deliveriesOf(value))),
      ...reads
        .filter(({ elements }) => elements.some((element) => found.has(element)))
        .map(({ evidence }) => evidence),
    ],
    note:
      count > 0
        ? examples
            .slice(0, 5)
            .map(({ value, kind }) => `${value} ${kind}`)
            .join('; ')
        : `${result.recovered.count} of ${result.indeterminate} messages with an unknown outcome were delivered or still queued`,
    missing,
  };
}

function duplicatesOf({ result, reads, drains, deliveriesOf, missing }: QueueRecords): Count {
  const { count, examples } = result.duplicated;
  const drained = new Set(examples.filter((one) => one.drained > 0).map(({ value }) => value));
  const redelivered = `redelivered (allowed): ${result.redelivered.count}`;
  return {
    value: count,
    evidence: [
      ...examples.flatMap(({ value }) => positionsOf(deliveriesOf(value))),
      ...reads
        .filter(({ pass }) => drains.includes(pass))
        .filter(({ elements }) => elements.some((element) => drained.has(element)))
        .map(({ evidence }) => evidence),
    ],
    note: [
      ...examples.slice(0, 3).map(({ value, consumed }) => `${value} consumed ${consumed} times`),
      redelivered,
    ].join('; '),
    missing,
  };
}

/** Needs only deliveries, not final reads. */
function outOfOrderOf({ result, deliveries, deliveriesOf }: QueueRecords): Count {
  const { count, examples } = result.orderViolations;
  return {
    value: count,
    evidence: examples.flatMap(({ earlier, later }) =>
      [later, earlier].flatMap(({ value }) => positionsOf(deliveriesOf(value).slice(0, 1))),
    ),
    note: [
      `of ${deliveries.length} deliveries`,
      ...examples
        .slice(0, 3)
        .map(({ earlier, later }) => `${earlier.value} arrived after ${later.value}`),
    ].join('; '),
    missing: deliveries.length === 0 ? 'no message was delivered during the run' : undefined,
  };
}

/** Deliveries in order of arrival. */
const deliveriesSchema = z.array(z.object({ value: z.number(), redelivered: z.boolean() }));

/**
 * The data model `queue`: `send` publishes a number, and `receive` returns the delivered messages.
 */
export const queueSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('send'), value: z.number() }),
  z.object({ f: z.literal('receive'), value: z.null(), answer: deliveriesSchema.optional() }),
]);

export interface QueueRecords extends FinalReads<number> {
  readonly sends: Sequence<Sent>;
  readonly receives: Sequence<Received>;
  readonly deliveries: readonly Delivered[];
  /** The checker's result, including the messages that the last pass drained. */
  readonly result: QueueResult;
  /** That last pass. */
  readonly drains: readonly FinalRead['pass'][];
  /** The deliveries of a message, earliest first. */
  readonly deliveriesOf: (value: number) => Sequence<Delivered>;
}

/** A delivery, with the position of its response in the history. */
type Delivered = Delivery & { readonly position: number };
type Sent = Probe & { readonly value: number };
type Received = ParsedOperation<Extract<z.infer<typeof queueSchema>, { readonly f: 'receive' }>>;

/** Parses the history of a queue. */
export const parseQueue = memoizePerWorkload((history, workload): QueueRecords | string => {
  const parsed = parseOperations(history, workload, queueSchema);
  if (typeof parsed === 'string') return parsed;
  const sends = parsed
    .map(({ probe }) => probe)
    .filter((probe): probe is Sent => probe.f === 'send');
  const receives = parsed.filter((one): one is Received => one.operation.f === 'receive');
  const silent = findMissingResult(receives);
  if (silent !== undefined) return silent;
  const reads = finalReads(history, workload, isNumber);
  const deliveries = Iterator.from(receives).flatMap(deliveriesIn).toArray();
  const drains = passesOf(history).slice(-1);
  return {
    ...reads,
    sends,
    receives,
    deliveries,
    result: check({ sends, deliveries }, leftIn(reads, drains)),
    drains,
    deliveriesOf: indexedBy(
      sortedBy(deliveries, ({ at }) => at),
      ({ value }) => value,
    ),
  };
});

function deliveriesIn({ probe, operation: { answer = [] } }: Received): readonly Delivered[] {
  const { clientIndex: consumer, settledAt: at, settled: position } = probe;
  const outcome = outcomeOf(probe);
  return answer.map(({ value, redelivered }, place) => ({
    value,
    redelivered,
    consumer,
    at,
    place,
    outcome,
    position,
  }));
}

const positionsOf = (deliveries: Sequence<Delivered>): readonly number[] =>
  Array.from(deliveries, ({ position }) => position);

/** Checks the sent messages against the delivered and the remaining ones. */
function check(
  { sends, deliveries }: Pick<QueueRecords, 'sends' | 'deliveries'>,
  drained: Sequence<number>,
): QueueResult {
  return checkQueue({
    sends: sends.map(({ id, clientIndex: producer, value, invokedAt, settledAt, outcome }) => ({
      id,
      producer,
      value,
      invokedAt,
      settledAt,
      outcome,
    })),
    deliveries,
    drained,
  });
}

/** The messages in the queue in the given passes, including duplicates. */
function leftIn(
  { reads }: Pick<QueueRecords, 'reads'>,
  passes: readonly FinalRead['pass'][],
): Sequence<number> {
  return concatenated(
    reads.filter(({ pass }) => passes.includes(pass)).map(({ elements }) => elements),
  );
}
