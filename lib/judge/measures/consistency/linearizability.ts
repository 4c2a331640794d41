import { z } from 'zod';
import { monotonicClock } from '../../../core/async/clock.ts';
import { checkRegister } from '../../checkers/register/check.ts';
import type { RegisterOperation } from '../../checkers/register/operation.ts';
import type { Measure } from '../../verdict/measure.ts';
import { checkDataModel, outcomeOf, type ParsedOperation } from '../history/parse-operations.ts';

/**
 * Far more than normal histories need. The limits exist because a search can take exponential time
 * and memory.
 */
const CAPS = { timeMs: 60_000, memoryMiB: 1_024 };

const key = z.int();
const held = z.number().nullable();

/** The data model `register`: read [key], write [key, value], cas [key, expected, next]. */
export const registerSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('read'), value: z.tuple([key]), answer: held.optional() }),
  z.object({ f: z.literal('write'), value: z.tuple([key, z.number()]) }),
  z.object({
    f: z.literal('cas'),
    value: z.tuple([key, held, z.number()]),
    answer: z.literal('mismatch').optional(),
  }),
]);

/**
 * Counts the keys that are not linearizable. A key is linearizable if each operation appears to
 * take effect at one instant between its invocation and its response (Herlihy & Wing 1990).
 */
export const linearizability: Measure = {
  name: 'linearizability',
  unit: 'count',
  kind: 'safety',
  meaning: 'registers (keys) whose history is not linearizable',
  of: (history) =>
    checkDataModel(history, 'register', registerSchema, (parsed) => {
      const operations = Array.from(parsed, operationOf);
      const { keys, undecided } = checkRegister(operations, { caps: CAPS, clock: monotonicClock });
      const ids = keys.flatMap(({ stuck, concurrent }) => [stuck, ...concurrent]);
      const note = keys.map(({ explanation }) => explanation).join(' ');
      const [first] = undecided;
      if (first === undefined) return { status: 'known', value: keys.length, ids, note };
      if (keys.length > 0) return { status: 'censored', atLeast: keys.length, ids, note };
      return { status: 'unknown', reason: first.reason };
    }),
};

function operationOf({
  probe,
  operation,
}: ParsedOperation<z.infer<typeof registerSchema>>): RegisterOperation {
  const { id, clientIndex, invokedAt, settledAt } = probe;
  const [of] = operation.value;
  const attempt = { id, clientIndex, key: of, invokedAt, settledAt, outcome: outcomeOf(probe) };
  switch (operation.f) {
    case 'read': {
      const { answer } = operation;
      return { ...attempt, f: 'read', ...(answer === undefined ? {} : { output: answer }) };
    }
    case 'write':
      return { ...attempt, f: 'write', value: operation.value[1] };
    case 'cas': {
      const [, expected, next] = operation.value;
      const output = operation.answer === undefined ? {} : { output: operation.answer };
      return { ...attempt, f: 'cas', value: [expected, next], ...output };
    }
  }
}
