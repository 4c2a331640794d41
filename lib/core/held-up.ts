import { doubtsWithCause } from './doubts.ts';
import type { Report } from './report.ts';
import type { Judgement } from './verdict.ts';

/**
 * Why a run does not show what is claimed, where that is the doing of this host alone: its processors,
 * or a harness that it held up. Undefined for every other run: one that shows it, one that shows
 * something else, and one with any doubt that a faster host might not have taken away.
 *
 * It is claimed that all expectations hold, or, where `mustFail` names measures, that those do not.
 */
export function heldUpByHost(report: Report, mustFail: readonly string[] = []): string | undefined {
  const { history, verdict } = report;
  if (verdict.kind !== 'fail' && verdict.kind !== 'unknown') return undefined;
  const doubts = doubtsWithCause(history);
  if (doubts.some(({ about }) => about !== 'host')) return undefined;
  const [doubt] = doubts;
  const isHeldUp = ({ heldUpBy, finding }: Judgement) =>
    heldUpBy === 'host' || (doubt !== undefined && finding.status === 'known');
  const unknown = verdict.judgements.filter((judgement) => judgement.verdict === 'unknown');
  if (verdict.kind === 'unknown') {
    // Where nothing was harmed for the host's sake, all that is not known comes from that.
    if (doubt !== undefined && history.events.of('injected').length === 0) return verdict.because;
    return unknown.length > 0 && unknown.every(isHeldUp) ? verdict.because : undefined;
  }
  const hidden = hiddenOf(mustFail, verdict.judgements, unknown.filter(isHeldUp));
  return hidden === undefined ? undefined : (doubt ?? hidden[0])?.because;
}

/**
 * Of a run that fails as it must by some of the measures: what the host hid of the others. Undefined
 * where it fails by another one, or where one of them was not hidden and did not fail.
 */
function hiddenOf(
  mustFail: readonly string[],
  judgements: readonly Judgement[],
  heldUp: readonly Judgement[],
): readonly Judgement[] | undefined {
  const failed = judgements.filter(({ verdict }) => verdict === 'fail');
  const names = new Set(failed.map(({ measure }) => measure.name));
  if ([...names].some((name) => !mustFail.includes(name))) return undefined;
  const hidden = mustFail
    .filter((name) => !names.has(name))
    .map((name) => heldUp.find(({ measure }) => measure.name === name));
  return hidden.every((one) => one !== undefined) ? hidden : undefined;
}
