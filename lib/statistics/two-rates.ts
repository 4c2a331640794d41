/** In how many of how many independent trials something happened. */
export interface Counted {
  readonly events: number;
  readonly n: number;
}

/** Fisher's exact test, one-sided: of all ways to spread the events seen, those with as many after. */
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
