import { z } from 'zod';
import type { Json } from '../../../history/format/values.ts';
import { checkBank } from '../../checkers/bank.ts';
import type { Measure } from '../../verdict/measure.ts';
import { finalReads, isNumber } from '../history/final-reads.ts';
import { checkDataModel } from '../history/parse-operations.ts';

/** Null marks a missing account. */
const balances = z.array(z.number().nullable());

const isBalance = (element: Json): element is number | null =>
  element === null || isNumber(element);

/**
 * The data model `bank`: `transfer` [from, to, amount], and `read`, which returns every balance.
 */
export const bankSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('transfer'), value: z.tuple([z.int(), z.int(), z.number()]) }),
  z.object({ f: z.literal('read'), value: z.null(), answer: balances.optional() }),
]);

const settingsSchema = z.object({
  accounts: z.int(),
  total: z.number(),
  negativeAllowed: z.boolean().default(false),
});

/**
 * Counts the reads of all accounts that return an impossible result, including each node's final
 * reads.
 */
export const bankErrors: Measure = {
  name: 'bank-errors',
  unit: 'count',
  kind: 'safety',
  obligation: 'if-seen',
  meaning: 'reads that return a wrong total, a negative balance, or missing or unknown accounts',
  of: (history) =>
    checkDataModel(history, 'bank', bankSchema, (parsed, workload) => {
      const settings = settingsSchema.safeParse(workload.settings).data;
      if (settings === undefined) {
        return { status: 'unknown', reason: 'the workload does not record its accounts and total' };
      }
      const { missing, ...atEnd } = finalReads(history, workload, isBalance);
      // A transfer is one transaction, so the total is right on a node that lags, too.
      const reads = [...atEnd.beforeRebuild, ...atEnd.reads];
      const { findings, explanation } = checkBank({
        ...settings,
        reads: Iterator.from(parsed)
          .flatMap(({ probe: { id, settledAt, outcome }, operation }) =>
            operation.f === 'read' && outcome === 'ok'
              ? [{ id, settledAt, balances: operation.answer?.map((held) => held ?? Number.NaN) }]
              : [],
          )
          .toArray(),
        // Negative ids cannot collide with the ids of operations.
        finalReads: reads.map(({ machine, elements, at: readAt }, index) => ({
          id: -1 - index,
          settledAt: readAt,
          machine,
          balances: elements.map((held) => held ?? Number.NaN),
        })),
      });
      const ids = [...new Set(findings.flatMap((found) => found.reads.map(({ id }) => id)))];
      const positions = ids.flatMap((id) => (id < 0 ? (reads[-1 - id]?.evidence ?? []) : []));
      const grounds = { ids, positions, note: explanation };
      if (missing === undefined) return { ...grounds, status: 'known', value: ids.length };
      if (ids.length === 0) return { status: 'unknown', reason: missing };
      const note = `${explanation}; ${missing}`;
      return { ...grounds, status: 'censored', atLeast: ids.length, note };
    }),
};
