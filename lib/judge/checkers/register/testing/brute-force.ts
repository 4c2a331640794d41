import type { RegisterOperation, RegisterValue } from '../operation.ts';

/**
 * The possible final values of a register, over every legal order of every subset of operations
 * that may have happened. Empty if there is no legal order. This implements the definition directly
 * (Herlihy & Wing 1990), as a reference for the search. Use it for at most a dozen operations on
 * one key.
 */
export function finalValues(operations: readonly RegisterOperation[]): ReadonlySet<RegisterValue> {
  const found = new Set<RegisterValue>();
  const visit = (left: readonly RegisterOperation[], value: RegisterValue) => {
    if (left.every((operation) => !happened(operation))) found.add(value);
    for (const operation of left) {
      const others = left.filter((other) => other !== operation);
      if (others.some((other) => precedes(other, operation))) continue;
      const next = apply(operation, value);
      if (next !== 'illegal') visit(others, next);
    }
  };
  visit(
    operations.filter(({ outcome }) => outcome !== 'fail'),
    null,
  );
  return found;
}

const happened = ({ outcome }: RegisterOperation): boolean => outcome === 'ok';

const precedes = (one: RegisterOperation, other: RegisterOperation): boolean =>
  happened(one) && one.settledAt < other.invokedAt;

function apply(operation: RegisterOperation, held: RegisterValue): RegisterValue | 'illegal' {
  if (operation.f === 'write') return operation.value;
  if (operation.f === 'read') {
    const hasResult = happened(operation) && operation.output !== undefined;
    return hasResult && operation.output !== held ? 'illegal' : held;
  }
  const [expected, next] = operation.value;
  const matches = held === expected;
  const reportedMatch = operation.output !== 'mismatch';
  if (happened(operation) && matches !== reportedMatch) return 'illegal';
  return matches ? next : held;
}
