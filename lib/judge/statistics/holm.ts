/**
 * Holm's correction for multiple tests: returns which p-values are significant (Holm, Scandinavian
 * Journal of Statistics 6, 1979).
 *
 * If all null hypotheses are true, the probability that any test is significant is at most `level`,
 * however the tests depend on each other.
 *
 * @param level in (0, 1)
 */
export function holm(ps: readonly number[], level: number): readonly boolean[] {
  const order = ps.map((p, index) => ({ p, index })).toSorted((one, other) => one.p - other.p);
  const firstKept = order.findIndex(({ p }, rank) => p > level / (ps.length - rank));
  const significant = firstKept === -1 ? order : order.slice(0, firstKept);
  const indexes = new Set(significant.map(({ index }) => index));
  return ps.map((_, index) => indexes.has(index));
}
