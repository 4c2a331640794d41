import { formatMs } from './duration.ts';
import type { History } from './history.ts';
import type { Finding } from './measure.ts';
import { withLiveChanges } from './ordered.ts';

/**
 * Explains why a time above its limit might have been within it: this host healed the fault later
 * than planned. Only the wait beyond the planned end can be due to that.
 */
export function lateHealOf(finding: Finding, atMost: number, history: History): string | undefined {
  const { blow, step } = finding.subject;
  if (finding.status !== 'known' || blow === undefined) return undefined;
  const { header, events } = history;
  const planned = withLiveChanges(header, events).schedule[blow];
  const timeOf = (type: 'injected' | 'healed') =>
    events.of(type).find((event) => event.index === blow && event.step === step)?.t;
  const [from, until] = [timeOf('injected'), timeOf('healed')];
  // A fault without a duration cannot be healed late.
  if (planned === undefined || planned.lastsMs === 0) return undefined;
  if (from === undefined || until === undefined) return undefined;
  const { fault, lastsMs } = planned;
  const lastedMs = until - from;
  const waitedMs = Math.min(lastedMs, finding.value) - lastsMs;
  if (waitedMs <= 0 || finding.value - waitedMs > atMost) return undefined;
  return `${fault} was planned to last ${formatMs(lastsMs)}, but lasted ${formatMs(lastedMs)} on this host`;
}
