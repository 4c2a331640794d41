/** The number of trials in which an event occurred, out of n independent trials. */
export interface Counted {
  readonly events: number;
  readonly n: number;
}

/**
 * Fisher's exact test, one-sided: the probability that at least this many of the events fall into
 * `after` if both rates are equal.
 */
export function fisher(before: Counted, after: Counted): number {
  const events = before.events + after.events;
  const most = Math.min(events, after.n);
  let sum = 0;
  for (let late = after.events; late <= most; late += 1) {
    sum += Math.exp(
      logChoose(after.n, late) +
        logChoose(before.n, events - late) -
        logChoose(before.n + after.n, events),
    );
  }
  return Math.min(1, sum);
}

/** The logarithm of the number of ways to choose k of n. */
export function logChoose(n: number, k: number): number {
  if (k < 0 || k > n) return Number.NEGATIVE_INFINITY;
  let sum = 0;
  for (let i = 1; i <= k; i += 1) sum += Math.log((n - k + i) / i);
  return sum;
}
