import { sum } from '../../../core/lists.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { withLiveChanges } from '../../../history/event-log.ts';
import type { History } from '../../../history/events.ts';
import { LISTENS_WITHIN_MS } from '../../../model/cluster/service-startup.ts';
import { isStep } from '../../../model/scenario/step.ts';
import { type Gap, inconclusive } from '../gap.ts';
import type { Finding, Measure } from '../measure.ts';
import { hostDelayOf, type StallEffect } from '../stall-effects.ts';

/** The gaps that concern only one finding: a stalled harness, a slow host, and Blackstart's own waits. */
export function gapsOfFinding(
  { measure, finding }: { readonly measure: Measure; readonly finding: Finding },
  stall: StallEffect,
  history: History,
): readonly Gap[] {
  const delay = hostDelayOf(measure, finding, history);
  return [
    ...vainWait(finding, history),
    ...stalled(stall),
    ...(delay === undefined ? [] : [ofHost('slow-host', delay.because, delay.upToMs)]),
    ...lateHeal(finding, history),
  ];
}

const ofHost = (code: Gap['code'], because: string, mayCause: number): Gap => ({
  code,
  because,
  mayHide: 0,
  mayCause,
  scope: { measures: 'timing' },
  isOfHost: true,
});

function stalled(stall: StallEffect): readonly Gap[] {
  if (stall.kind === 'doubtful')
    return [{ ...inconclusive('stall', stall.because), isOfHost: true }];
  return stall.kind === 'blurred'
    ? [{ ...ofHost('stall', stall.because, stall.byMs), mayHide: stall.byMs }]
    : [];
}

/**
 * The gap for a fault that this host healed later than planned. It can explain only the downtime
 * after the planned end.
 */
function lateHeal(finding: Finding, history: History): readonly Gap[] {
  const { faultIndex, step } = finding.subject;
  if (finding.status !== 'known' || faultIndex === undefined) return [];
  const { header, events } = history;
  const planned = withLiveChanges(header, events).schedule[faultIndex];
  // A fault without a duration cannot be healed late.
  if (planned === undefined || planned.lastsMs === 0) return [];
  const { fault, lastsMs } = planned;
  // A finding without a step is about all steps of its fault.
  const injected = events
    .of('injected')
    .filter((one) => one.index === faultIndex && one.step === (step ?? one.step));
  const heals = injected.flatMap(({ t: from, step: own }) => {
    const until = events
      .of('healed')
      .find((one) => one.index === faultIndex && one.step === own)?.t;
    if (until === undefined) return [];
    const lastedMs = until - from;
    // An outage that began after the planned end was not waiting for the heal.
    const waiting = finding.outages?.findLast((one) => one.isCounted && one.from < from + lastsMs);
    const servedAfterMs = finding.outages ? (waiting?.until ?? from) - from : finding.value;
    return { lastedMs, waitedMs: Math.max(0, Math.min(lastedMs, servedAfterMs) - lastsMs) };
  });
  const waitedMs = sum(heals, (one) => one.waitedMs);
  const lastedMs = Math.max(0, ...heals.map((one) => one.lastedMs));
  const because = `${fault} was planned to last ${formatMs(lastsMs)}, but lasted ${heals.length > 1 ? 'up to ' : ''}${formatMs(lastedMs)} on this host`;
  return waitedMs > 0 ? [ofHost('late-heal', because, waitedMs)] : [];
}

/**
 * The gap for a step that waited until its timeout for a service to listen, although the service
 * needed that step first.
 */
function vainWait(finding: Finding, history: History): readonly Gap[] {
  if (finding.status === 'censored' && !finding.isHealedFirst) return [];
  return heldStepsIn(history)
    .filter(
      ({ healedAt, beganAt, heldMs }) =>
        heldMs >= LISTENS_WITHIN_MS &&
        finding.outages?.some(({ from, until }) => from < healedAt && beganAt < until),
    )
    .map(({ index, heldMs }) => ({
      code: 'vain-wait',
      mayHide: 0,
      mayCause: heldMs,
      because: `step ${index + 1} waited ${formatMs(heldMs)} for a service that did not listen. Give that step a fixed time`,
    }));
}

/** A step after a fault that first waited for the restarted services to listen. Times are on the history's clock. */
interface HeldStep {
  readonly index: number;
  readonly healedAt: number;
  readonly beganAt: number;
  readonly heldMs: number;
}

/** A shorter delay may be only the time that the proof of healing took. */
const LEAST_HELD_MS = 4_000;

export function heldStepsIn({ header, events }: History): readonly HeldStep[] {
  return header.schedule.flatMap(({ fault, afterPreviousMs, jitterMs, tick, event }, index) => {
    if (!isStep(fault) || afterPreviousMs === undefined || tick || event) return [];
    const beganAt = events.of('injection').find((one) => one.index === index)?.t ?? 0;
    const healedAt = events.of('healed').findLast((one) => one.index === index - 1)?.t ?? beganAt;
    const heldMs = beganAt - healedAt - afterPreviousMs - jitterMs;
    return heldMs < LEAST_HELD_MS ? [] : { index, healedAt, beganAt, heldMs };
  });
}
