import { z } from 'zod';
import { formatMs } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { Json } from '../../../history/format/values.ts';
import { type FinalRead, type FinalReads, finalReads, isNumber } from '../history/final-reads.ts';
import { parseOperations } from '../history/parse-operations.ts';
import type { Probe } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';

/**
 * The data models `alerts` and `samples`: `expose n` makes a target show a series. The result says that
 * it did, whether or not the series had an effect in time.
 */
const operationSchema = z.object({
  f: z.literal('expose'),
  value: z.int(),
  answer: z.object({ exposed: z.literal(true) }).optional(),
});

type Notification = [alert: number, delayMs: number, sender: string];

const notificationSchema = z.tuple([z.int(), z.int(), z.string()]);
const isNotification = (element: Json): element is Notification =>
  notificationSchema.safeParse(element).success;

interface Records<Element> extends FinalReads<Element> {
  /** Each counts as acknowledged when the target began to show it. */
  readonly exposed: readonly Probe[];
}

const opener =
  <Element extends Json>(isElement: (element: Json) => element is Element) =>
  (history: History, workload: WorkloadFacts): Records<Element> | string => {
    const parsed = parseOperations(history, workload, operationSchema);
    if (typeof parsed === 'string') return parsed;
    const exposed = [...parsed]
      .filter(({ operation }) => operation.answer !== undefined)
      .map(({ probe }) => ({ ...probe, settledAt: probe.invokedAt }));
    return { ...finalReads(history, workload, isElement), exposed };
  };

export const parseAlerts = opener(isNotification);

/** The notifications of each alert in the last final read, which includes those of earlier reads. */
export const notificationsOf = ({ reads }: Records<Notification>): Map<Json, Notification[]> =>
  Map.groupBy(reads.at(-1)?.elements ?? [], ([alert]) => alert);

/** An alert without a notification is lost. One with several has duplicates. */
export const alerts = defineChecks<Records<Notification>>({
  dataModel: 'alerts',
  open: parseAlerts,
  answers: {
    lost: (records) => {
      const notified = notificationsOf(records);
      const gone = records.exposed.filter(({ value }) => !notified.has(value));
      const count = counted(records.reads.length === 0 ? [] : gone, 'not notified', records);
      return { ...count, noun: 'expected alerts' };
    },
    duplicates: (records) => {
      const notified = notificationsOf(records);
      const doubled = records.exposed.filter(({ value }) => (notified.get(value)?.length ?? 0) > 1);
      const senders = doubled
        .flatMap(({ value }) => notified.get(value) ?? [])
        .map((one) => one[2]);
      const by = [...new Set(senders)].sort().join(' and ');
      return counted(doubled, `notified more than once by ${by}`, records);
    },
  },
});

/** A sample is lost if no server has it. Servers do not copy from each other, so a gap in one is divergence. */
export const samples = defineChecks<Records<number>>({
  dataModel: 'samples',
  open: opener(isNumber),
  answers: {
    lost: (records) => {
      const gone = new Set(passesIn(records).flatMap((reads) => absentFrom(reads, records)));
      return { ...counted([...gone], 'missing in every server', records), noun: 'exposed samples' };
    },
    divergence: (records) => {
      const gaps = passesIn(records).flatMap((reads) => {
        const everywhere = new Set(absentFrom(reads, records));
        return reads.flatMap((read) =>
          absentFrom([read], records)
            .filter((probe) => !everywhere.has(probe))
            .map((probe) => ({ probe, machine: read.machine })),
        );
      });
      const notes = [...Map.groupBy(gaps, ({ machine }) => machine)].map(
        ([machine, own]) =>
          `missing only in ${machine}: ${rangesOf(own.map(({ probe }) => probe))}`,
      );
      const all = [...new Set(gaps.map(({ probe }) => probe))];
      return {
        ...counted(all, '', records),
        note: notes.join('; '),
        harmless: 'each server scrapes for itself, and none copies from another',
      };
    },
  },
});

/** The reads of each pass in which every server was read. */
const passesIn = ({ whole, reads }: Records<number>): readonly FinalRead<number>[][] =>
  whole.map((pass) => reads.filter((read) => read.pass === pass));

function absentFrom(reads: readonly FinalRead<number>[], { exposed }: Records<number>): Probe[] {
  const kept = new Set<Json>(reads.flatMap(({ elements }) => elements));
  return exposed.filter(({ value }) => !kept.has(value));
}

function counted(
  found: readonly Probe[],
  what: string,
  { exposed, reads, missing }: Records<Json>,
): Count {
  const isClean = found.length === 0;
  return {
    value: found.length,
    total: exposed.length,
    gone: found,
    evidence: isClean
      ? []
      : [...found.map((one) => one.settled), ...reads.map((one) => one.evidence)],
    note: `of ${exposed.length}${isClean ? '' : `; ${what}: ${rangesOf(found)}`}`,
    missing: missing ?? (exposed.length === 0 ? 'the target showed no series' : undefined),
  };
}

const SHOWN_RANGES = 5;

/** Consecutive operations as ranges, with the times at which they began: `#4 to #9 (at 12.00 s to 17.00 s)`. */
export function rangesOf(probes: readonly Probe[]): string {
  const sorted = [...new Set(probes)].sort((one, other) => one.id - other.id);
  const ranges = [...Map.groupBy(sorted, ({ id }, index) => id - index).values()].map((range) => {
    const ends = range.filter((_, index) => index === 0 || index === range.length - 1);
    const times = ends.map(({ invokedAt }) => formatMs(invokedAt)).join(' to ');
    return `${ends.map(({ id }) => `#${id}`).join(' to ')} (at ${times})`;
  });
  const more = ranges.length - SHOWN_RANGES;
  return [...ranges.slice(0, SHOWN_RANGES), ...(more > 0 ? [`${more} more ranges`] : [])].join(
    ', ',
  );
}
