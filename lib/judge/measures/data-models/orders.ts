import { z } from 'zod';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { Json } from '../../../history/format/values.ts';
import { RUN_LIMIT } from '../../../history/run-limit.ts';
import { type FinalRead, type FinalReads, finalReads, passesOf } from '../history/final-reads.ts';
import { parseOperations } from '../history/parse-operations.ts';
import type { Probe } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';

/**
 * The data model `orders`: a numbered request creates a resource, and the operation is `ok` when
 * the resource is ready. An accepted request always has a result, whatever its outcome.
 */
export const ordersSchema = z.object({
  f: z.literal('order'),
  value: z.int(),
  answer: z.object({ acceptedAfterMs: z.number() }).optional(),
});

/** A resource in a final read: its number, and `done` or the product's own name for its state. */
type Listed = [number: number, state: string];

const listedSchema = z.tuple([z.int(), z.string()]);
const isListed = (element: Json): element is Listed => listedSchema.safeParse(element).success;

const DONE = 'done';
const NOT_LISTED = 'not listed';

type Order = Probe & { readonly number: number; readonly acceptedAt: number | undefined };

interface Records extends FinalReads<Listed> {
  readonly orders: readonly Order[];
  /**
   * The last pass of final reads. It is not always the one after the restart, because a user's
   * deployment is not restarted.
   */
  readonly lastPass: FinalRead['pass'] | undefined;
}

/** The checks for orders. Every accepted order must be completed. */
export const orders = defineChecks<Records>({
  dataModel: 'orders',
  open,
  answers: { lost: lostOf, phantoms: phantomsOf, duplicates: duplicatesOf },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const parsed = parseOperations(history, workload, ordersSchema);
  if (typeof parsed === 'string') return parsed;
  return {
    ...finalReads(history, workload, isListed),
    lastPass: passesOf(history).at(-1),
    orders: Array.from(parsed, ({ probe, operation: { value: number, answer } }) => ({
      ...probe,
      number,
      acceptedAt: answer && probe.invokedAt + answer.acceptedAfterMs,
    })),
  };
}

/**
 * An order is lost if it was accepted and is not done in the last pass of reads, or if it was seen as
 * done and later is not. An order that only the restart completed is mentioned in the note, but is
 * not lost.
 */
function lostOf({ orders: all, reads, lastPass, missing }: Records): Count {
  const accepted = all.filter(({ acceptedAt }) => acceptedAt !== undefined);
  const fates = accepted.map((order) => ({
    order,
    states: statesOfLost(order, { reads, lastPass }),
  }));
  // A service reports its free capacity only periodically, so earlier orders may also have failed
  // because the cloud was full.
  const full = accepted.find(({ error }) => error?.code === RUN_LIMIT)?.error?.message;
  const unplaced = fates.filter(
    ({ order, states }) => full && order.outcome !== 'ok' && /^error$/i.test(states.join()),
  );
  const lost = fates.filter((one) => one.states.length > 0 && !unplaced.includes(one));
  const late = fates.filter(
    ({ order, states }) => states.length === 0 && reads.some((one) => stateIn(one, order) !== DONE),
  );
  const byStates = Map.groupBy(lost, ({ states }) => states.join(', then '));
  return {
    value: lost.length,
    total: accepted.length,
    noun: 'accepted orders',
    evidence:
      lost.length === 0 ? [] : [...lost.map(({ order }) => order.settled), ...placesOf(reads)],
    note: [
      `of ${accepted.length} accepted`,
      ...[...byStates].map(([states, { length }]) => `${length} ${states}`),
      ...(late.length === 0
        ? []
        : [
            `${late.length} more not done before the ${lastPass === 'live' ? 'last read' : 'restart'}`,
          ]),
    ].join('; '),
    missing: missing ?? full,
    gone: lost.map(({ order }) => ({ ...order, settledAt: order.acceptedAt ?? order.settledAt })),
  };
}

/** The states of a lost order in the final reads, in read order. Empty if the order is not lost. */
function statesOfLost(
  order: Order,
  { reads, lastPass }: Pick<Records, 'reads' | 'lastPass'>,
): readonly string[] {
  const states = reads.map((read) => stateIn(read, order));
  const doneFrom = order.outcome === 'ok' ? -1 : states.indexOf(DONE);
  const wasDone = order.outcome === 'ok' || doneFrom !== -1;
  const isLost = wasDone
    ? states.slice(doneFrom + 1).some((state) => state !== DONE)
    : reads.some(({ pass }) => pass === lastPass);
  return isLost ? [...new Set(states.filter((state) => state !== DONE))] : [];
}

function stateIn({ elements }: FinalRead<Listed>, { number }: Order): string {
  const states = elements.filter(([listed]) => listed === number).map(([, state]) => state);
  return states.includes(DONE) ? DONE : (states[0] ?? NOT_LISTED);
}

/**
 * Counts resources that are done although their order definitely failed. The leftover record of a
 * failed order does not count.
 */
function phantomsOf({ orders: all, reads, missing }: Records): Count {
  const possible = new Set(
    all.filter(({ outcome }) => outcome !== 'fail').map((one) => one.number),
  );
  const unexpected = reads.flatMap(({ elements }) =>
    elements.filter(([number, state]) => state === DONE && !possible.has(number)),
  );
  return counted(unexpected, { reads, missing });
}

/**
 * Counts orders that created two resources, which means that a component on the way resent the
 * request.
 */
function duplicatesOf({ reads, missing }: Records): Count {
  const again = reads.flatMap(({ elements }) =>
    [...Map.groupBy(elements, ([number]) => number).values()].flatMap((same) => same.slice(1)),
  );
  return counted(again, { reads, missing });
}

function counted(
  found: readonly Listed[],
  { reads, missing }: Pick<Records, 'reads' | 'missing'>,
): Count {
  const numbers = [...new Set(found.map(([number]) => number))];
  return {
    value: numbers.length,
    evidence: numbers.length === 0 ? [] : placesOf(reads),
    note: numbers.length === 0 ? '' : `for example ${numbers.slice(0, 5).join(', ')}`,
    missing,
  };
}

const placesOf = (reads: readonly FinalRead<Listed>[]): readonly number[] =>
  reads.map(({ evidence }) => evidence);
