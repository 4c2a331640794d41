import type { Probe } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';
import { lossAmong, type Place, whyNeverLost } from './loss.ts';
import { check, leftIn, parseQueue, type QueueRecords } from './queue-records.ts';

/**
 * The checks for a queue. A queue is one logical store, so its contents are the union of all
 * machines' reads in one pass. The last pass drains it.
 */
export const queue = defineChecks<QueueRecords>({
  dataModel: 'queue',
  open: parseQueue,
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
    const there = new Set<unknown>([...taken, ...leftIn(records, [pass])]);
    return {
      pass,
      name: `the queue (${pass})`,
      evidence: reads.filter((read) => read.pass === pass).map(({ evidence }) => evidence),
      lacks: ({ value }: Probe) => !there.has(value),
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
  const { reads, deliveredAt, missing, result } = records;
  const { count, examples } = check(records, leftIn(records, ['live', 'restarted'])).unexpected;
  const found = new Set(examples.map(({ value }) => value));
  return {
    value: count,
    evidence: [
      ...[...found].flatMap((value) => deliveredAt.get(value) ?? []),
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

function duplicatesOf({ result, reads, drains, deliveredAt, missing }: QueueRecords): Count {
  const { count, examples } = result.duplicated;
  const drained = new Set(examples.filter((one) => one.drained > 0).map(({ value }) => value));
  const redelivered = `redelivered (allowed): ${result.redelivered.count}`;
  return {
    value: count,
    evidence: [
      ...examples.flatMap(({ value }) => deliveredAt.get(value) ?? []),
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
function outOfOrderOf({ result, deliveries, deliveredAt }: QueueRecords): Count {
  const { count, examples } = result.orderViolations;
  return {
    value: count,
    evidence: examples.flatMap(({ earlier, later }) =>
      [later, earlier].flatMap(({ value }) => deliveredAt.get(value)?.slice(0, 1) ?? []),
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
