import type { Operations } from './operations.ts';
import { NOWHERE, type Versions } from './versions.ts';

/**
 * For each element of the version order, the node that appended it. NOWHERE if that transaction
 * failed or cannot be identified.
 */
export function authorsOf({ nodeOf, transactions }: Operations, { writers, appends }: Versions) {
  return writers.map((writer) => {
    const append = appends[writer];
    if (append === undefined) return NOWHERE;
    const node = nodeOf[append] as number;
    return transactions[node]?.outcome === 'fail' ? NOWHERE : node;
  });
}

/** The append ops that did not fail and that appear in no read. */
export function unseenAppends(operations: Operations, versions: Versions): readonly number[] {
  const { transactions, nodeOf } = operations;
  const { appends, appendedAt } = versions;
  return appends.filter(
    (append, index) =>
      appendedAt[index] === NOWHERE && transactions[nodeOf[append] as number]?.outcome !== 'fail',
  );
}
