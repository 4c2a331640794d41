import type { Configs } from '../../../clusters/config-files/with-config.ts';
import { TRANSLATED } from '../../../configuration/apply/user-files.ts';
import { problemsOf } from '../../../core/errors/collect-problems.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { plural } from '../../../core/text/wording.ts';
import type { Assertion } from '../../../history/format/assertion.ts';
import type { Fact } from '../../../history/format/values.ts';
import { planNames } from '../../../history/stored-names.ts';
import { measures } from '../../../judge/measures/index.ts';
import { formatValue } from '../../../judge/verdict/format-value.ts';
import { capabilities } from '../../../model/cluster/capability.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { describeRepeat } from '../../../model/scenario/schedule.ts';
import { isStep, isUntargeted } from '../../../model/scenario/step.ts';
import { estimateOf, type FaultPlan, planRun, type RunPlan } from '../../../run/plan-run.ts';
import { type CapabilityStatus, capabilityChecker } from '../../../run/preflight/capabilities.ts';
import { formatMiB } from '../../../run/preflight/run-size.ts';
import { earlierRunsIn } from '../../../run/store/earlier-runs.ts';
import { choicesOf, type VersionFlags } from '../../options/versions.ts';

export interface DryRunFlags extends VersionFlags {
  readonly seed?: number;
  readonly config: Configs;
  readonly profile?: string;
  readonly json?: true;
  readonly suites?: string;
  readonly reports: string;
}

/** `blackstart run --dry-run`: prints the plan of each run. With `--json` it prints a list. A refused plan is a usage error. */
export async function dryRun(scenarios: readonly Scenario[], flags: DryRunFlags): Promise<void> {
  const { seed, config, profile, suites, reports, json } = flags;
  const checkCapabilities = capabilityChecker(process.env);
  const findEarlier = earlierRunsIn(reports);
  const plans = [];
  for (const scenario of scenarios) {
    plans.push(
      await planRun(scenario, {
        seed,
        config,
        profile,
        suites,
        reports,
        findEarlier,
        versions: choicesOf(flags),
        checkCapabilities,
      }),
    );
  }
  if (json === true) console.log(JSON.stringify(plans.map(planJson), null, 2));
  else console.log(plans.map(planReport).join('\n\n'));
  const refusals = plans.flatMap(({ refused }) =>
    refused === undefined ? [] : [{ problem: refused }],
  );
  if (refusals.length > 0) throw problemsOf(refusals);
}

/** A plan as text: the phases in order, and each fault with its target, limits and prediction. */
export function planReport(plan: RunPlan): string {
  const { header, faults, memoryMiB, spans } = plan;
  const { topology, workloads, expect } = header;
  const { leastMs, mostMs, because } = estimateOf(plan);
  const asked = workloads.map(
    ({ name, system, lanes: clientCount, intervalMs, closedLoop }) =>
      `${name} on ${system}: ${closedLoop ? 'a closed loop' : `${rate(intervalMs)} operations/s`} from ${plural(clientCount, 'client')}`,
  );
  return [
    `${header.scenario}: ${shortLine(header.title)}`,
    `  seed ${header.seed}; nothing is started`,
    '',
    `  form    ${topology.name}: ${topology.machines.join(', ')}; at most ${memoryMiB} MiB of memory`,
    ...factLines(topology.settings),
    ...(header.setup ?? []).map(
      ({ fault, settings, target }, index) =>
        `${index === 0 ? '  setup   ' : '          '}${fault}${settingsText(settings)} at ${target}`,
    ),
    ...asked.map((line, index) => `${index === 0 ? '  load    ' : '          '}${line}`),
    `  steady  until the cluster is healthy for ${formatMs(spans.steady.leastMs)}, within ${formatMs(spans.steady.mostMs)}`,
    `  chaos   ${countsOf(faults)}`,
    ...faults.flatMap(faultLines),
    ...conditionLines(faults),
    '  heal    all faults that are still active',
    `  settle  until the cluster is healthy again, within ${formatMs(spans.settle.mostMs)}`,
    ...(plan.finalReads === undefined ? [] : [`  final   ${FINAL_PHASE[plan.finalReads]}`]),
    '',
    `  expected: ${expect.map(describeLimit).join(', ') || 'nothing: the verdict will be unknown'}`,
    ...hostLines(plan),
    `  takes ${formatMs(leastMs)} to ${formatMs(mostMs)}: ${because}`,
    `  writes a history of about ${formatMiB(plan.historyMiB)}`,
    ...plan.warnings.map((warning) => `  warning: ${warning.replaceAll('\n', '\n    ')}`),
    plan.refused === undefined
      ? `  next: ${header.replay}`
      : `  the run will be refused: ${plan.refused.message}`,
  ].join('\n');
}

const FINAL_PHASE = {
  never: 'stop the load; no workload has data to read',
  once: 'start the services that stayed down, and read the data on every node',
  'around-restart': 'read the data on every node, before and after restarting all nodes',
} as const;

const rate = (intervalMs: number): string => String(Number((1_000 / intervalMs).toFixed(2)));

const factLines = (settings: Readonly<Record<string, Fact>>): readonly string[] =>
  Object.entries(settings).flatMap(([name, value]) =>
    String(value)
      .split('\n')
      .map((line) => `          ${name.replace(TRANSLATED, 'your files of ')}: ${line}`),
  );

function countsOf(entries: readonly FaultPlan[]): string {
  const steps = entries.filter(({ entry }) => isStep(entry.fault)).length;
  return `${plural(entries.length - steps, 'fault')}${steps === 0 ? '' : `, ${plural(steps, 'step')}`}`;
}

function settingsText(settings: Readonly<Record<string, Fact>>): string {
  const parts = Object.entries(settings)
    .filter(([, value]) => value !== null && value !== '')
    .map(
      ([name, value]) =>
        `${name} ${shortLine(
          String(value)
            .trim()
            .replaceAll(/\s*\n\s*/g, ' ⏎ '),
        )}`,
    );
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`;
}

function faultLines({
  number,
  entry,
  jitterMs,
  whom,
  note,
  expected,
  predicted,
  unpredicted,
}: FaultPlan): string[] {
  const ends = { served: 'clients are served', written: 'the write step has ended' };
  const limit = entry.until ? ` until ${ends[entry.until]}, at most` : '';
  const lasts = entry.lastsMs > 0 ? `${limit} for ${formatMs(entry.lastsMs)}` : '';
  return [
    `    ${number}  ${time(entry, jitterMs)}${afterEvent(entry)}${afterTick(entry)}: ${entry.fault}${lasts}${settingsText(entry.settings)}${describeRepeat(entry.repeat)}`,
    ...(isUntargeted(entry.fault) ? [] : [`       at ${entry.target}: ${describeTargets(whom)}`]),
    ...(note === undefined ? [] : [`       note: ${note}`]),
    ...expected.map((one) => `       expected: ${describeLimit({ ...one, blow: undefined })}`),
    ...predicted.map(
      ({ system, of, prediction: { minMs, maxMs } }) =>
        `       predicted: ${minMs === maxMs ? '' : `${formatMs(minMs)} to `}${formatMs(maxMs)} (${system}: ${of})`,
    ),
    ...(predicted.length === 0 && !isStep(entry.fault)
      ? [
          `       predicted: nothing; ${unpredicted ?? 'Blackstart has no formula for this fault on this system'}`,
        ]
      : []),
  ];
}

/**
 * Warns that a random target depends on the earlier random choices. A fault whose role no machine has makes no choice.
 */
function conditionLines(injections: readonly FaultPlan[]): readonly string[] {
  const role = injections.findIndex(({ whom }) => whom.by === 'role');
  const isFollowed = role >= 0 && injections.slice(role).some(({ whom }) => whom.by === 'seed');
  return isFollowed
    ? ['       the seed’s choices apply only if some machine has each targeted role']
    : [];
}

const afterEvent = ({ event }: FaultPlan['entry']): string =>
  event === undefined
    ? ''
    : `, and then ${event.afterMs > 0 ? `${formatMs(event.afterMs)} after` : 'at'} ${event.what}, if that comes within ${formatMs(event.withinMs)}`;

const afterTick = ({ tick }: FaultPlan['entry']): string =>
  tick === undefined ? '' : `, and then ${formatMs(tick.afterMs)} after a tick of ${tick.of}`;

function time(
  { atMs, afterPreviousMs, withPrevious, recoveredWithinMs = 0 }: FaultPlan['entry'],
  jitterMs: number,
): string {
  if (afterPreviousMs !== undefined) {
    const delayMs = afterPreviousMs + jitterMs;
    if (withPrevious) return 'when the previous entry begins';
    return `${delayMs === 0 ? '' : `${formatMs(delayMs)} `}after the previous entry`;
  }
  return atMs === undefined
    ? `${formatMs(jitterMs)} after recovery, if that comes within ${formatMs(recoveredWithinMs)}`
    : `at ${formatMs(atMs + jitterMs)} (${formatMs(atMs)} + ${formatMs(jitterMs)} jitter)`;
}

function describeTargets(targets: FaultPlan['whom']): string {
  switch (targets.by) {
    case 'name':
      return targets.machines.join(', ');
    case 'seed':
      return `${targets.machines.join(', ')}, chosen by the seed`;
    case 'role':
      return `whichever of ${targets.among.join(', ')} has the role at that time`;
    case 'event':
      return targets.among.length === 1
        ? targets.among.join()
        : `whichever of ${targets.among.join(', ')} has the event first`;
    case 'members':
      return `chosen from those of ${targets.among.join(', ')} that are members at that time`;
    case 'seed-and-order':
      return `chosen from ${targets.among.join(', ')} by the seed and the order of the faults`;
  }
}

function describeLimit({ measure, atMost, blow: faultIndex, workload, system }: Assertion): string {
  const found = measures.find(({ name }) => name === measure);
  const value = found === undefined ? String(atMost) : formatValue(found, atMost);
  const most = atMost === 0 ? 'none' : `at most ${value}`;
  const about = [
    ...(faultIndex === undefined ? [] : [`of fault ${faultIndex + 1}`]),
    ...(workload === undefined ? [] : [`of ${workload}`]),
    ...(system === undefined ? [] : [`of ${system}`]),
  ];
  return [measure, ...about, most].join(' ');
}

function hostLines({ host }: RunPlan): readonly string[] {
  if (host.length === 0) return ['  this host: no special kernel features are needed'];
  return host.map(describeCapability);
}

function describeCapability({ capability, status, because, remedy }: CapabilityStatus): string {
  const { needs } = capabilities[capability];
  switch (status) {
    case 'there':
      return `  this host has ${capability}: ${needs}`;
    case 'lacking':
      return `  this host lacks ${capability}: ${needs} (${because}); the run will be skipped; fix: ${remedy}`;
    case 'not-tried':
      return `  this host must have ${capability}: ${needs}; not checked: ${because}`;
  }
}

/** A plan as JSON; docs/reference/formats.md lists its fields. An unlimited time is null. */
function planJson(plan: RunPlan): object {
  const { header, faults, memoryMiB, historyMiB, host, spans, refused, warnings } = plan;
  const { scenario, title, seed, topology, workloads, expect, replay } = header;
  return planNames.toStored({
    format: 'blackstart-plan',
    version: 1,
    scenario,
    title,
    seed,
    topology,
    workloads,
    memoryMiB,
    historyMiB,
    faults: faults.map(({ number, entry, jitterMs, whom, note, predicted }) => ({
      faultIndex: number - 1,
      ...entry,
      jitterMs,
      jitterAtMostMs: entry.jitterMs,
      whom,
      ...(note === undefined ? {} : { note }),
      predicted: predicted.map(({ system, of, prediction: { minMs, maxMs, parts } }) => ({
        system,
        of,
        minMs,
        maxMs,
        parts,
      })),
    })),
    expect,
    spans,
    host,
    estimate: estimateOf(plan),
    replay,
    ...(warnings.length > 0 && { warnings }),
    ...(refused === undefined ? {} : { refused: refused.message }),
  });
}
