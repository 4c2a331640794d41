import { digest } from '../../core/text/digest.ts';
import type { History } from '../../history/events.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import type { KeySetting } from '../../history/format/cluster-events.ts';
import { runCheck } from '../../judge/measures/data-models/index.ts';
import { describeDown, downNodesIn } from '../../judge/verdict/down-nodes.ts';
import { aimsIn } from '../../judge/verdict/fault-reach.ts';
import { refusedLoadIn } from '../../judge/verdict/gaps/of-run.ts';
import { ownCauseIn } from '../../judge/verdict/gaps/other-causes.ts';
import { busyHostIn } from '../../judge/verdict/host-overload.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { describeUnhealthy, unhealthyPartsIn } from '../../judge/verdict/unhealthy.ts';
import { ailingIn, covers } from '../../judge/verdict/waivers.ts';
import { entryName } from '../../model/scenario/step.ts';
import { conditionsOf } from '../../report/facts/conditions.ts';
import { reportedSettings } from '../../report/facts/ignored-settings.ts';
import { logExplanationLines } from '../../report/logs/explain.ts';
import { likelyCauseOf } from '../../report/run/likely-cause.ts';
import { downLines } from '../../report/text/down-nodes.ts';
import { failedOutput } from '../../report/text/steps.ts';
import { comparedTimes } from '../plan/repetition.ts';
import type { GateRun, RunKey } from '../verdict/gate-run.ts';
import {
  type AssertionResult,
  filterResults,
  LOSS_MEASURES,
  resultsIn,
} from '../verdict/outcome.ts';
import { rehearsalFactsOf } from './rehearsal-facts.ts';
import { slowHostEffectIn } from './slow-host.ts';

/** Reduces a run to what a comparison needs, with one sample for each fault of its schedule. */
export function gateRunOf(report: Report, key: RunKey, folder?: string): GateRun {
  const { history, verdict } = report;
  const end = history.events.of('end').at(-1);
  const steadiness = history.events.of('steadiness').filter(({ index }) => index === undefined);
  const heldUp = slowHostEffectIn(report, comparedTimes);
  const unrecovered = notRecoveredIn(report);
  // A slow host cannot explain a rejected preload or a rejected load.
  const isFilled = history.events.of('filled').every(({ error }) => error === undefined);
  const onSlowHost = busyHostIn(history) !== undefined;
  const { assertions, findings } = resultsIn(report);
  const shown = {
    findings,
    assertions: assertions.map((assertion) => unlessDown(assertion, unrecovered)),
  };
  const injected = new Set(history.events.of('injected').map(({ index }) => index));
  const { scenario, arm, pair } = key;
  const { gaps, waivers } = verdict;
  const idle = aimsIn(history).flatMap((aim) => (aim.carriedLoad ? [] : aim.fault.injection.index));
  return {
    ...key,
    folder,
    heldUp,
    onSlowHost,
    gaps,
    ...(waivers && { waivers }),
    ...(injected.size > 0 && { conditions: conditionsOf(history) }),
    ...playbookEffectsIn(report),
    ...(history.header.schedule[0]?.fault === 'apply' && { rehearsal: rehearsalFactsOf(report) }),
    ...aftermathOf(report),
    notInEffect: reportedSettings(history).flatMap(({ others }) => others),
    verdict: verdict.kind,
    because: verdict.because,
    steady: steadiness.every(({ steady }) => steady)
      ? 'yes'
      : onSlowHost && isFilled && !refusedLoadIn(history)
        ? 'slow host'
        : 'no',
    error: end?.outcome === 'complete' ? undefined : end?.error,
    unrecovered: heldUp === undefined || verdict.kind === 'fail' ? unrecovered : undefined,
    ...filterResults(shown, ({ subject }) => subject.faultIndex === undefined),
    samples: [...injected].map((fault) => ({
      scenario,
      arm,
      pair,
      fault,
      heldUp,
      gaps,
      run: pair,
      isFirst: true,
      isProven: verdict.inconclusiveReasons.length === 0,
      ...(idle.includes(fault) && { isTargetIdle: true as const }),
      ...filterResults(shown, ({ subject }) => subject.faultIndex === fault),
    })),
    replay: history.header.replay,
  };
}

function playbookEffectsIn({
  history,
}: Report): Pick<GateRun, 'restarted' | 'changedNothing' | 'usages'> {
  const played = history.events
    .of('healed')
    .flatMap(({ index, results = [] }) => (index === 0 ? results : []))
    .filter((result) => result.restarted !== undefined);
  if (played.length === 0) return {};
  const restarted = played.flatMap(({ machine, restarted: own = [] }) =>
    own.map((service) => `${machine}/${service}`),
  );
  const isIdle = restarted.length === 0 && played.every(({ changed }) => changed === false);
  const usages = played.flatMap(({ usage }) => usage ?? []);
  return {
    restarted,
    ...(usages.length > 0 && { usages }),
    ...(isIdle && { changedNothing: true }),
  };
}

/**
 * A run in which the cluster did not recover can show that an assertion fails, but not that it
 * holds.
 */
const unlessDown = (
  assertion: AssertionResult,
  unrecovered: string | undefined,
): AssertionResult =>
  assertion.verdict === 'pass' && unrecovered !== undefined
    ? { ...assertion, verdict: 'unknown', because: `${assertion.because}, but ${unrecovered}` }
    : assertion;

/**
 * The result of a run that could not start. A failed preflight check means that the host lacks the
 * resources for a second cluster.
 */
export const brokenRun = (
  { code, message, hint }: NonNullable<GateRun['error']>,
  key: RunKey,
): GateRun => ({
  ...key,
  verdict: 'error',
  because: message,
  steady: 'yes',
  error: { code, message, ...(hint !== undefined && { hint }) },
  heldUp: code === 'PREFLIGHT' ? message : undefined,
  assertions: [],
  findings: [],
  samples: [],
  replay: '',
});

/**
 * Describes what did not recover in time after a fault. Undefined if all recovered, if a fault
 * or its healing is not proven, or if AppArmor may be the cause.
 */
function notRecoveredIn({ history, verdict }: Report): string | undefined {
  if (verdict.gaps.some(({ code }) => code === 'confined')) return;
  const { events } = history;
  const proofs = [...events.of('injected'), ...events.of('healed')].flatMap((one) => one.proofs);
  if (proofs.some(({ holds, alreadyDown }) => !holds && alreadyDown !== true)) return;
  const isDown = verdict.judgements.some(
    ({ measure, verdict }) =>
      ['nodes-down', 'unhealthy', 'failed-steps', 'refused-tokens'].includes(measure.name) &&
      verdict !== 'pass',
  );
  const down = isDown ? downNodesIn(history).map(describeDown) : [];
  const unwell = events
    .of('steadiness')
    .flatMap(({ index, steady, missedEvent, detail }) =>
      steady || missedEvent || index === undefined
        ? []
        : `before ${entryName(history.header.schedule[index]?.fault ?? '', index)}: ${detail}`,
    );
  // A waiver that gives a number covers parts that it does not name.
  const isWaived =
    !isDown && verdict.waivers?.some(({ measure, on }) => measure === 'unhealthy' && !on);
  const unhealthy = unhealthyPartsIn(history).filter(({ isAllowed }) => !isAllowed && !isWaived);
  return [...down, ...unwell, ...unhealthy.map(describeUnhealthy)][0];
}

/** What the gate needs of every run beyond its measures. */
function aftermathOf(
  report: Report,
): Pick<GateRun, 'health' | 'ailing' | 'totalLosses' | 'durability' | 'cause' | 'likelyCause'> {
  const { history } = report;
  const { healthy, unhealthy = [], keySettings } = history.events.of('steadiness')[0] ?? {};
  const totalLosses = totalLossesIn(history);
  const ailing = ailingIn(history);
  return {
    ...(healthy && {
      health: Object.fromEntries([
        ...healthy.map((name) => [name, null]),
        ...unhealthy.map(({ name, problem }) => [name, problem]),
      ]),
    }),
    ...(ailing.length > 0 && { ailing }),
    ...(totalLosses.length > 0 && { totalLosses }),
    ...(keySettings && { durability: durabilityOf(keySettings) }),
    ...causeOf(report),
  };
}

/** Why a run did not pass, or was worse than its reference. */
export function causeOf(report: Report): Pick<GateRun, 'cause' | 'likelyCause'> {
  const { history, verdict, reference } = report;
  if (verdict.kind === 'pass' && reference?.worse === undefined) return {};
  const own = [ownCauseIn(verdict.judgements, history) ?? []]
    .flat()
    .map((why) => `The run itself may be the cause: ${why}`);
  const cause = [
    ...own,
    ...outputOfStep(history),
    ...downLines(history),
    ...logExplanationLines(report),
  ];
  const notes = own.map((text) => ({ label: 'note', text, rank: 0 }));
  return { ...(cause.length > 0 && { cause }), likelyCause: [...notes, ...likelyCauseOf(report)] };
}

function totalLossesIn(history: History): NonNullable<GateRun['totalLosses']> {
  const { header, events } = history;
  const faultAt = events.of('injection')[0]?.t ?? 0;
  return runCheck('lost', history).flatMap(({ workload: { name, system }, count }) => {
    const gone = (count.gone ?? []).filter(({ settledAt }) => settledAt < faultAt);
    if (gone.length === 0) return [];
    // The lost operations show which kinds are writes.
    const kinds = new Set(gone.map(({ f }) => f));
    const written = events
      .operations(name)
      .filter(
        ({ f, outcome, settledAt }) => outcome === 'ok' && kinds.has(f) && settledAt < faultAt,
      );
    if (gone.length < written.length) return [];
    const isWaived = header.waivers?.some(
      (one) =>
        LOSS_MEASURES.includes(one.measure) &&
        one.atMost === undefined &&
        covers(one, { workload: name }, history),
    );
    return { workload: name, system, ...(isWaived && { isWaived }) };
  });
}

function durabilityOf(settings: readonly KeySetting[]): NonNullable<GateRun['durability']> {
  const ofLoss = settings.filter(({ decides }) => decides === 'loss');
  return Object.fromEntries(
    [...Map.groupBy(ofLoss, ({ system }) => system)].map(([system, own]) => [
      system,
      digest(own.map(({ machine, name, value }) => `${machine} ${name}=${value}`).toSorted()),
    ]),
  );
}

export const expectsDurability = (expect: readonly Assertion[], name: string): boolean =>
  expect.some(
    ({ measure, workload = name }) => LOSS_MEASURES.includes(measure) && workload === name,
  );

const OUTPUT_LINES = 8;

function outputOfStep(history: History): readonly string[] {
  const lines = failedOutput(history).slice(-OUTPUT_LINES);
  if (lines.length === 0) return [];
  return ['The last output of the step that failed:', ...lines.map((line) => `  | ${line}`)];
}
