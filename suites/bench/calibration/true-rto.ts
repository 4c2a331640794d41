import type { Script } from './script.ts';

/** The parameters that define recovery, all in ms. */
export interface RecoveryParameters {
  /** Probe interval d. */
  readonly intervalMs: number;
  /** Deadline D. */
  readonly deadlineMs: number;
  /** Stability window W. */
  readonly stabilityMs: number;
}

/**
 * The true RTO of a script, in ms from its start: the earliest time at which the first probe of the
 * stable period can complete. That is the end of the last outage, as they all begin within W.
 * Requests sent up to D before that time get their response then, within the deadline.
 *
 * It describes only the server. A client that is still waiting to reconnect recovers that much later.
 *
 * @throws RangeError if the RTO would depend on when the probes are due
 */
export function expectedRto(
  script: Script,
  { intervalMs, deadlineMs, stabilityMs }: RecoveryParameters,
): number {
  const outages = outagesOf(script);
  const [first, last] = [outages[0], outages.at(-1)];
  if (first === undefined || last === undefined) return 0;
  if (last.until - last.from <= deadlineMs + intervalMs) {
    throw new RangeError('an outage shorter than D + d may not fail any probe');
  }
  if (last.from - first.until >= stabilityMs - deadlineMs - intervalMs) {
    throw new RangeError('the service could be stable for W between the outages');
  }
  return last.until;
}

interface Outage {
  readonly from: number;
  readonly until: number;
}

/** The periods without a timely response. `until` is Infinity if one never ends. */
function outagesOf(script: Script): readonly Outage[] {
  const ends = script.filter(({ mode }) => mode === 'serve').map(({ atMs }) => atMs);
  const begins = script.filter(
    ({ mode }, index) => mode !== 'serve' && (script[index - 1]?.mode ?? 'serve') === 'serve',
  );
  return begins.map(({ atMs: from }) => ({
    from,
    until: ends.find((end) => end > from) ?? Number.POSITIVE_INFINITY,
  }));
}
