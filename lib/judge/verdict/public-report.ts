// A report as users' programs see it: with the stored field names, which the manual shows.
import { EventLog } from '../../history/event-log.ts';
import type { Events, History, NonOperationType, OperationRecord } from '../../history/events.ts';
import type { Header } from '../../history/format/header.ts';
import {
  fromStoredEvent,
  type StoredEvent,
  type StoredEventOf,
  toStoredEvent,
} from '../../history/history.ts';
import { runNames, type Stored } from '../../history/stored-names.ts';
import type { Gap } from './gap.ts';
import type { Finding, Measure, Measurement } from './measure.ts';
import type { Report } from './report.ts';
import type { Judgement, NotApplicable, Verdict } from './verdict.ts';

/** A run's history, its measurements and its verdict. Fields are named as in history.jsonl and results.json. */
export interface PublicReport {
  readonly history: PublicHistory;
  readonly measurements: readonly WithMeasure<Measurement>[];
  readonly verdict: Stored<Omit<Verdict, 'judgements' | 'notApplicable' | 'decisive' | 'gaps'>> & {
    readonly gaps?: readonly Stored<Gap>[];
    readonly judgements: readonly WithMeasure<Judgement>[];
    readonly notApplicable?: readonly WithMeasure<NotApplicable>[];
  };
}

type WithMeasure<Part> = Stored<Omit<Part, 'measure'>> & { readonly measure: PublicMeasure };

interface PublicMeasure extends Omit<Measure, 'of' | 'excuse'> {
  readonly of: (history: PublicHistory) => readonly Stored<Finding>[];
  readonly excuse?: (history: PublicHistory) => string | undefined;
}

interface PublicHistory extends Pick<History, 'damage'> {
  readonly header: Stored<Header>;
  readonly events: PublicEvents;
}

type PublicType = Exclude<NonOperationType, 'injection'> | 'blow';

interface PublicEvents extends Iterable<StoredEvent>, Pick<Events, 'length' | 'endMs'> {
  at(position: number): StoredEvent | undefined;
  of<Type extends PublicType>(type: Type): readonly StoredEventOf<Type>[];
  recorded<Type extends PublicType>(
    type: Type,
  ): readonly { readonly event: StoredEventOf<Type>; readonly position: number }[];
  operations(workload: string): Iterable<Stored<OperationRecord>>;
  invocation(workload: string, id: number): StoredEventOf<'invoke'> | undefined;
}

/**
 * Maps each public wrapper back to its original. Histories and measures have methods, so they are
 * wrapped instead of copied.
 */
const wrapped = new WeakMap<object, History | Measure>();

export function toPublicReport({ reference: _, ...report }: Report): PublicReport {
  const copies = new WeakMap<object, unknown>();
  for (const part of partsWithMethods(report)) {
    const wrapper = 'events' in part ? publicHistory(part) : publicMeasure(part);
    copies.set(part, wrapper);
    wrapped.set(wrapper, part);
  }
  return runNames.toStored<unknown>(report, copies) as PublicReport;
}

/** A report, or a part of it, with the names of the code or with the public ones. */
export type AnyReport<Key extends keyof PublicReport = keyof PublicReport> =
  Pick<Report, Key> | Pick<PublicReport, Key>;

/** Converts a public report back. The user's program may have changed it, or built it itself. */
export function fromPublicReport(report: AnyReport): Report;
export function fromPublicReport(
  report: AnyReport<'history' | 'verdict'>,
): Omit<Report, 'measurements'>;
export function fromPublicReport(report: AnyReport<'history' | 'verdict'>): unknown {
  if (!isPublic(report)) return report;
  const copies = new WeakMap<object, unknown>();
  for (const part of partsWithMethods(report)) copies.set(part, wrapped.get(part) ?? part);
  return runNames.fromStored<unknown>(
    { ...report, verdict: { gaps: [], ...report.verdict } },
    copies.set(report.history, historyIn(report.history)),
  );
}

const isPublic = (report: AnyReport<'verdict'>): report is PublicReport =>
  'doubts' in report.verdict;

const partsWithMethods = <Whole, Part>({
  history,
  measurements = [],
}: {
  readonly history: Whole;
  readonly measurements?: readonly { readonly measure: Part }[];
}): readonly (Whole | Part)[] => [history, ...measurements.map(({ measure }) => measure)];

function historyIn(history: PublicHistory): History {
  const original = wrapped.get(history);
  if (original !== undefined && 'events' in original) return original;
  const events = new EventLog();
  for (const event of history.events) events.push(fromStoredEvent(event));
  return { ...history, header: runNames.fromStored(history.header), events };
}

const publicMeasure = ({ of, excuse, ...facts }: Measure): PublicMeasure => ({
  ...facts,
  of: (history) => runNames.toStored(of(historyIn(history))),
  ...(excuse && { excuse: (history) => excuse(historyIn(history)) }),
});

function publicHistory({ header, events, ...rest }: History): PublicHistory {
  const recordedOf = (type: PublicType) =>
    Array.from(events.recorded(type === 'blow' ? 'injection' : type), ({ event, position }) => ({
      event: toStoredEvent(event),
      position,
    }));
  const recorded = recordedOf as PublicEvents['recorded'];
  const view: PublicEvents = {
    length: events.length,
    endMs: events.endMs,
    at: (position) => {
      const event = events.at(position);
      return event && toStoredEvent(event);
    },
    of: (type) => recorded(type).map(({ event }) => event),
    recorded,
    operations: (workload) =>
      Array.from(events.operations(workload), (one) => runNames.toStored(one)),
    invocation: (workload, id) => runNames.toStored(events.invocation(workload, id)),
    [Symbol.iterator]: () => Iterator.from(events).map(toStoredEvent),
  };
  return { header: runNames.toStored(header), events: view, ...rest };
}
