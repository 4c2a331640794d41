import { z } from 'zod';
import { sum } from '../../../core/lists.ts';
import { checkListAppend } from '../../checkers/list-append/check.ts';
import type { MicroOp, Transaction } from '../../checkers/list-append/transaction.ts';
import { isolationLevels } from '../../verdict/isolation-level.ts';
import type { Measure } from '../../verdict/measure.ts';
import { checkDataModel, outcomeOf, type ParsedOperation } from '../history/parse-operations.ts';

const microOps = z.array(
  z.union([
    z.tuple([z.literal('append'), z.int(), z.number()]),
    z.tuple([z.literal('r'), z.int(), z.array(z.number()).nullable()]),
  ]),
);

/**
 * The data model `list-append`: a transaction of appends and reads. The result contains the lists
 * that were read.
 */
export const listAppendSchema = z.object({
  f: z.literal('txn'),
  value: microOps,
  answer: microOps.optional(),
});

const levelSchema = z.enum(isolationLevels).default('serializable');

/** Counts the anomalies that are forbidden at the level in the workload's `isolation` setting. */
export const transactionAnomalies: Measure = {
  name: 'transaction-anomalies',
  unit: 'count',
  kind: 'safety',
  meaning: 'transaction anomalies that the expected isolation level forbids (Adya, Elle)',
  of: (history) =>
    checkDataModel(history, 'list-append', listAppendSchema, (parsed, { settings = {} }) => {
      const level = levelSchema.parse(settings['isolation']);
      const { anomalies, counts } = checkListAppend(Array.from(parsed, transactionOf), { level });
      const violations = anomalies.filter(({ violation }) => violation);
      const types = new Set(violations.map(({ type }) => type));
      return {
        status: 'known',
        value: sum([...types], (type) => counts[type] ?? 0),
        ids: violations.flatMap(({ transactions }) => transactions),
        note: violations
          .slice(0, 3)
          .map(({ type, explanation }) => `${type}: ${explanation}`)
          .join(' '),
      };
    }),
};

function transactionOf({
  probe,
  operation: { value, answer = value },
}: ParsedOperation<z.infer<typeof listAppendSchema>>): Transaction {
  const { id, clientIndex, invokedAt, settledAt } = probe;
  const outcome = outcomeOf(probe);
  const ops = (outcome === 'ok' ? answer : value).map(
    ([f, key, of]): MicroOp =>
      f === 'append' ? { f, key, value: of } : { f, key, value: of ?? undefined },
  );
  return { id, clientIndex, invokedAt, settledAt, outcome, ops };
}
