import { isStep } from '../../core/model/step.ts';
import { formatMs } from '../../core/text/duration.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { formatValue } from '../../core/verdict/format-value.ts';
import type { Report } from '../../core/verdict/report.ts';
import { type FaultFacts, faultsOf } from '../facts/faults.ts';
import { fenceSentences } from '../facts/fences.ts';
import { findingsOf, worstOf } from '../facts/findings.ts';
import { deafSentences } from './deaf-services.ts';
import { downtimeSentences } from './downtime.ts';
import { formatFinding } from './format.ts';
import { lossSentences } from './losses.ts';
import { faultWords, listed } from './wording.ts';

/** A run in a few short sentences: the faults, the downtime, the data loss, and other failures. */
export function summaryOf(report: Report): string {
  const planned = faultsOf(report.history);
  const injected = planned.filter(({ from }) => from !== undefined);
  if (injected.length === 0 && planned.length > 0) return noneInjected(report);
  const others = otherFailures(report);
  return [
    faultsSentence(injected),
    ...fenceSentences(report.history),
    ...downtimeSentences(report),
    ...redundancySentences(report),
    ...deafSentences(report),
    ...lossSentences(report),
    ...(others.length === 0 ? [] : [`Over the limit: ${others.join(', ')}`]),
  ]
    .map((sentence) => `${sentence}.`)
    .join(' ');
}

function noneInjected({ history, verdict }: Report): string {
  const first = history.events.of('steadiness').find(({ index }) => index === undefined);
  if (first === undefined || first.steady) return 'No fault was injected.';
  const isSlow = verdict.kind === 'unknown' && verdict.hint !== undefined;
  return `No fault was injected, because ${isSlow ? 'this host was slow and ' : ''}the cluster was not steady.`;
}

/** More kinds of faults than this are counted, not named. */
const KINDS_NAMED = 5;

function faultsSentence(injected: readonly FaultFacts[]): string {
  const [only] = injected;
  if (only === undefined) return 'No fault was scheduled';
  if (injected.length === 1) return `${faultWords(only.fault).done(only.machines)}${lasted(only)}`;
  const steps = injected.filter(({ fault }) => isStep(fault)).length;
  if (steps > 0) {
    const faults = injected.filter(({ fault }) => !isStep(fault));
    const ran = `${steps} ${steps === 1 ? 'step' : 'steps'} ran`;
    return faults.length === 0 ? ran : `${faultsSentence(faults)}. ${ran}`;
  }
  const kinds = Map.groupBy(injected, ({ fault }) => faultWords(fault).noun);
  const counted = [...kinds].map(([noun, same]) => `${same.length} × ${noun}`);
  const what = kinds.size > KINDS_NAMED ? `of ${kinds.size} kinds` : counted.join(', ');
  return `${injected.length} faults were injected (${what})`;
}

/** The time until healing started. The boot time of a machine is not part of its power cut. */
function lasted({ fault, from = 0, to, lastsMs }: FaultFacts): string {
  if (to === undefined) return ', and no healing was observed';
  const ms = Math.min(lastsMs, to - from);
  const preposition = fault === 'replace' || fault === 'disk-wipe' ? 'in' : 'for';
  return ms === 0 ? '' : ` ${preposition} ${formatMs(ms)}`;
}

/** Redundancy is mentioned only if it did not come back, with what was missing. The details have its times. */
function redundancySentences(report: Report): readonly string[] {
  const open = findingsOf(report, 'rto.redundancy').filter(({ status }) => status === 'censored');
  const systems = [...new Set(open.flatMap(({ subject }) => subject.system ?? []))];
  if (systems.length === 0) return [];
  const lastReports = shortLine([...new Set(open.map(({ note }) => note))].join('; '));
  const why = lastReports === '' ? '' : ` (${lastReports})`;
  return [`Full redundancy of ${listed(systems)} was not restored${why}`];
}

/** Measures that have sentences of their own in the summary. */
const SUMMARISED: ReadonlySet<string> = new Set(['rto.all', 'lost-writes']);

/** The other failed assertions. A summary that left them out would be misleading. */
function otherFailures({ verdict }: Report): readonly string[] {
  const failed = verdict.judgements.filter(
    (one) => one.verdict === 'fail' && !SUMMARISED.has(one.measure.name),
  );
  return [...Map.groupBy(failed, ({ measure }) => measure.name).values()].flatMap((same) => {
    const worst = worstOf(same.map(({ finding }) => finding));
    const [first] = same;
    if (worst === undefined || first === undefined) return [];
    const { measure, expectation } = first;
    const allowed =
      expectation.atMost === 0
        ? 'none allowed'
        : `limit ${formatValue(measure, expectation.atMost)}`;
    return [`${measure.name} ${formatFinding(measure, worst)} (${allowed})`];
  });
}
