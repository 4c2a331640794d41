import { z } from 'zod';
import type { History, Json, WorkloadFacts } from '../../core/history.ts';
import { type FinalRead, type FinalReads, finalReads } from '../final-reads.ts';
import type { Probe } from '../probes.ts';
import { speak } from '../vocabulary.ts';
import { account, type Count } from './account.ts';

/**
 * The vocabulary `orders`: a thing is ordered under a number, and the operation is `ok` when that is done. An order
 * that was accepted has an answer, whatever its outcome.
 */
export const ordersSchema = z.object({
  f: z.literal('order'),
  value: z.int(),
  answer: z.object({ acceptedAfterMs: z.number() }).optional(),
});

/** A thing in a final read: its number, and `done` or the product's own word for its state. */
type Listed = [number: number, state: string];

const listedSchema = z.tuple([z.int(), z.string()]);
const isListed = (element: Json): element is Listed => listedSchema.safeParse(element).success;

const DONE = 'done';
const NOT_LISTED = 'not listed';

type Order = Probe & { readonly number: number; readonly acceptedAt: number | undefined };

interface Records extends FinalReads<Listed> {
  readonly orders: readonly Order[];
}

/** What orders make of the questions: what was accepted is owed. */
export const orders = account<Records>({
  vocabulary: 'orders',
  open,
  answers: { lost: lostOf, phantoms: phantomsOf, duplicates: duplicatesOf },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const spoken = speak(history, workload, ordersSchema);
  if (typeof spoken === 'string') return spoken;
  return {
    ...finalReads(history, workload, isListed),
    orders: spoken.map(({ probe, operation: { value: number, answer } }) => ({
      ...{ ...probe, number },
      acceptedAt: answer && probe.invokedAt + answer.acceptedAfterMs,
    })),
  };
}

/**
 * Lost is what was accepted and is not done even after the restart, and what was seen done and then is not. What got
 * done only by the restart is named, and not lost.
 */
function lostOf({ orders: all, reads, missing }: Records): Count {
  const accepted = all.filter(({ acceptedAt }) => acceptedAt !== undefined);
  const fates = accepted.map((order) => ({ order, states: statesOfLost(order, reads) }));
  const lost = fates.filter(({ states }) => states.length > 0);
  const late = fates.filter(
    ({ order, states }) => states.length === 0 && reads.some((one) => stateIn(one, order) !== DONE),
  );
  const byStates = Map.groupBy(lost, ({ states }) => states.join(', then '));
  return {
    value: lost.length,
    evidence:
      lost.length === 0 ? [] : [...lost.map(({ order }) => order.settled), ...placesOf(reads)],
    note: [
      `of ${accepted.length} accepted`,
      ...[...byStates].map(([states, { length }]) => `${length} ${states}`),
      ...(late.length === 0 ? [] : [`${late.length} more not done before the restart`]),
    ].join('; '),
    missing,
    gone: lost.map(({ order }) => ({ ...order, settledAt: order.acceptedAt ?? order.settledAt })),
  };
}

/** As the reads had it that lack it, in their order; none where it is not lost. */
function statesOfLost(order: Order, reads: readonly FinalRead<Listed>[]): readonly string[] {
  const states = reads.map((read) => stateIn(read, order));
  const doneFrom = order.outcome === 'ok' ? -1 : states.indexOf(DONE);
  const wasDone = order.outcome === 'ok' || doneFrom !== -1;
  const isLost = wasDone
    ? states.slice(doneFrom + 1).some((state) => state !== DONE)
    : reads.some(({ pass }) => pass === 'restarted');
  return isLost ? [...new Set(states.filter((state) => state !== DONE))] : [];
}

function stateIn({ elements }: FinalRead<Listed>, { number }: Order): string {
  const states = elements.filter(([listed]) => listed === number).map(([, state]) => state);
  return states.includes(DONE) ? DONE : (states[0] ?? NOT_LISTED);
}

/** Done, though its order definitely failed. The record that a failed order leaves is none. */
function phantomsOf({ orders: all, reads, missing }: Records): Count {
  const possible = new Set(
    all.filter(({ outcome }) => outcome !== 'fail').map((one) => one.number),
  );
  const strange = reads.flatMap(({ elements }) =>
    elements.filter(([number, state]) => state === DONE && !possible.has(number)),
  );
  return counted(strange, { reads, missing });
}

/** Two things for one order: somebody on the way has sent it again. */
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
