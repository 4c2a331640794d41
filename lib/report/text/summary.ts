import { sum } from '../../core/lists.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { History } from '../../history/events.ts';
import { runCheck } from '../../judge/measures/data-models/index.ts';
import { DATA_NOUNS, lossesOfWriteSteps } from '../../judge/measures/durability/lost-old-data.ts';
import { probesOnSystem } from '../../judge/measures/history/probes.ts';
import { formatValue } from '../../judge/verdict/format-value.ts';
import { amountOf, type Finding } from '../../judge/verdict/measure.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { missedWrites } from '../../judge/verdict/stored-data.ts';
import { entriesOf } from '../facts/faults.ts';
import { fenceSentences } from '../facts/fences.ts';
import { findingsOf, worstOf } from '../facts/findings.ts';
import { deafSentences } from './deaf-services.ts';
import { downtimeSentences } from './downtime.ts';
import { faultsSentence } from './fault-sentence.ts';
import { formatFinding } from './format.ts';
import { describeOperation, listed } from './wording.ts';

/** A run in a few short sentences: the faults, the downtime, the data loss, and other failures. */
export const summaryOf = (report: Report): string => summaryParagraphs(report).join(' ');

/** The summary in up to three parts: what was done, what clients had, and what remained. */
export function summaryParagraphs(report: Report): readonly string[] {
  const planned = entriesOf(report.history);
  const injected = planned.filter(({ from }) => from !== undefined);
  if (injected.length === 0 && planned.length > 0) return [noneInjected(report)];
  const others = otherFailures(report);
  return [
    [faultsSentence(injected), ...fenceSentences(report.history)],
    [...downtimeSentences(report), ...rejoinSentences(report)],
    [
      ...redundancySentences(report),
      ...deafSentences(report),
      ...lossSentences(report),
      ...dataSentences(report),
      ...(others.length === 0 ? [] : [`Over the limit: ${others.join(', ')}`]),
    ],
  ].flatMap((sentences) => (sentences.length === 0 ? [] : `${sentences.join('. ')}.`));
}

function noneInjected({ history, verdict }: Report): string {
  if (history.events.of('filled').some(({ error }) => error !== undefined))
    return 'No fault was injected, because the cluster did not take its data.';
  const first = history.events.of('steadiness').find(({ index }) => index === undefined);
  if (first === undefined || first.steady) return 'No fault was injected.';
  const isSlow = verdict.kind === 'unknown' && verdict.hint !== undefined;
  return `No fault was injected, because ${isSlow ? 'this host was slow and ' : ''}the cluster was not steady.`;
}

/** Redundancy is mentioned only if it did not come back. The verdict says what was missing. */
function redundancySentences(report: Report): readonly string[] {
  const open = findingsOf(report, 'rto.redundancy').filter(({ status }) => status === 'censored');
  const systems = [...new Set(open.flatMap(({ subject }) => subject.system ?? []))];
  if (systems.length === 0) return [];
  return [`Full redundancy of ${listed(systems)} was not restored`];
}

/** Measures that have sentences of their own in the summary. */
const SUMMARISED: ReadonlySet<string> = new Set(['rto.all', 'lost-writes', 'lost-old-data']);

/** The other failed assertions. A summary that left them out would be misleading. */
function otherFailures({ verdict }: Report): readonly string[] {
  const failed = verdict.judgements.filter(
    (one) => one.verdict === 'fail' && !SUMMARISED.has(one.measure.name),
  );
  return [...Map.groupBy(failed, ({ measure }) => measure.name).values()].flatMap((same) => {
    const worst = worstOf(same.map(({ finding }) => finding));
    const [first] = same;
    if (worst === undefined || first === undefined) return [];
    const { measure, assertion } = first;
    // The name alone would call a node down that responds, but has no primary.
    const which = measure.name === 'nodes-down' ? `; ${worst.note}` : '';
    const allowed =
      assertion.atMost === 0 ? 'none allowed' : `limit ${formatValue(measure, assertion.atMost)}`;
    return [`${measure.name} ${formatFinding(measure, worst)} (${allowed}${which})`];
  });
}

/**
 * The acknowledged writes that were lost, summed over all workloads, as sentences without a full
 * stop. Workloads whose loss is unknown get a sentence of their own.
 */
export function lossSentences(report: Report): readonly string[] {
  const { history } = report;
  const findings = findingsOf(report, 'lost-writes').filter(({ subject }) => subject.workload);
  if (findings.length === 0) return [];
  const checks = runCheck('lost', history);
  const unseen = namesOf(findings.filter((one) => one.status !== 'known' && amountOf(one) === 0));
  const seen = checks.filter(({ workload }) => !unseen.includes(workload.name));
  if (seen.length === 0) return [`It is unknown whether ${nounOf(checks)} were lost`];
  const sumOf = (key: 'total' | 'surviving'): number => sum(seen, ({ count }) => count[key] ?? 0);
  if (sumOf('total') === 0) return [`There were no ${nounOf(seen)}`];
  const losing = findings.filter((finding) => amountOf(finding) > 0);
  const lost = sum(losing, amountOf);
  const whose = checks.length > 1 && lost > 0 ? ` in ${listed(namesOf(losing))}` : '';
  const least = losing.some(({ status }) => status === 'censored') ? 'At least ' : '';
  const meant = seen.filter(
    ({ workload }) => lost === 0 || namesOf(losing).includes(workload.name),
  );
  const total = `${sum(meant, ({ count }) => count.total ?? 0).toLocaleString('en')} ${nounOf(seen)}`;
  const rpo = worstOf(findingsOf(report, 'rpo').filter(({ subject }) => subject.workload));
  const distance =
    rpo?.status === 'known' ? ` (RPO ${rpo.value === 0 ? 0 : formatMs(rpo.value)})` : '';
  return [
    lost === 0
      ? `None of ${total} was lost${distance}`
      : `${least}${lost.toLocaleString('en')} of ${total} ${fateOf(lost, sumOf('surviving'))}${whose}${distance}`,
    ...(unseen.length > 0 ? [`It is unknown whether ${listed(unseen)} lost any`] : []),
  ];
}

const namesOf = (findings: readonly Finding[]): readonly string[] => [
  ...new Set(findings.flatMap(({ subject }) => subject.workload ?? [])),
];

/** What the checks counted. Different kinds of acknowledged operations are all writes. */
function nounOf(checks: ReturnType<typeof runCheck>): string {
  const models = new Set(checks.map(({ workload }) => workload.vocabulary));
  const nouns = checks.map(
    ({ workload, count }) =>
      count.noun ??
      `acknowledged ${models.size > 1 ? 'writes' : describeOperation(workload.vocabulary)}`,
  );
  return listed([...new Set(nouns)]);
}

/** A write that another node still has can be restored, so it is not called lost. */
function fateOf(missing: number, surviving: number): string {
  if (surviving === 0) return `${missing === 1 ? 'was' : 'were'} lost`;
  const nowhere =
    missing === surviving
      ? 'but none'
      : `and ${(missing - surviving).toLocaleString('en')} of them`;
  return `${missing === 1 ? 'was' : 'were'} missing from some nodes, ${nowhere} from all`;
}

/** For each node that has missed a write step: its time to rejoin, and what clients had meanwhile. */
function rejoinSentences(report: Report): readonly string[] {
  const { history } = report;
  return findingsOf(report, 'rejoin').flatMap((found) => {
    const { faultIndex, system } = found.subject;
    const missed = missedWrites(history).filter(
      ({ fault, write, isCovered }) =>
        isCovered && fault.injection.index === faultIndex && write.settings['on'] === system,
    );
    const fault = missed[0]?.fault;
    if (fault === undefined || found.status === 'unknown') return [];
    const ms = amountOf(found);
    // The fault has not taken a node out.
    if (ms === 0) return [];
    const mib = sum(missed, ({ write }) => Number(write.settings['mib']));
    const probes = probesOnSystem(history, system ?? '').filter(
      ({ due, outcome }) => outcome !== 'open' && due >= fault.until && due <= fault.until + ms,
    );
    const slowestMs = probes.reduce((most, one) => Math.max(most, one.settledAt - one.due), 0);
    const good = probes.filter((one) => one.good).length;
    const clients = `Meanwhile, ${good.toLocaleString('en')} of ${probes.length.toLocaleString('en')} operations succeeded in time, and the slowest took ${formatMs(slowestMs)}`;
    return [
      `${listed(fault.injection.machines)} missed a write of ${mib} MiB, and ${found.status === 'known' ? 'rejoined in' : 'had not rejoined after'} ${formatMs(ms)}`,
      ...(probes.length > 0 ? [clients] : []),
    ];
  });
}

/** What became of the old data, and of the records of write steps. */
function dataSentences(report: Report): readonly string[] {
  const { history } = report;
  const old = findingsOf(report, 'lost-old-data');
  const written = lossesOfWriteSteps(history, 'lost');
  const sentences = history.events
    .of('data-check')
    .filter(({ pass }) => pass === 'live')
    .flatMap(({ system, nodes, tallies }) =>
      tallies.map(({ of, records, unchecked }) => {
        const found = (of === 'write' ? written : old).find((one) => one.subject.system === system);
        const what = `${DATA_NOUNS[of]} in ${system}`;
        if (found?.status === 'unknown') return `It is unknown whether ${what} were lost`;
        if (found !== undefined && amountOf(found) > 0) return found.note;
        if (unchecked) return `The ${what} were not checked for losses, because ${unchecked}`;
        const read = nodes.flatMap((one) => ((one.error ?? one.skipped) ? [] : one.machine));
        return `All ${records.toLocaleString('en')} ${what} are intact, as read through ${listed(read)}`;
      }),
    );
  return [...new Set(sentences), ...uncheckedSetup(history)];
}

/** Blackstart cannot know whether a user's command has loaded data. */
function uncheckedSetup({ header: { setup = [], finalRestart } }: History): readonly string[] {
  const commands = setup.filter(({ fault }) => fault === 'exec' || fault === 'playbook');
  const isDeclared = commands.some(({ settings }) => 'restores' in settings);
  return finalRestart === false && commands.length > 0 && !isDeclared
    ? ['Any data that the setup has loaded was not checked, because no step has `restores`']
    : [];
}
