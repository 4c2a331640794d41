import { capabilities } from '../../../core/cluster/capability.ts';
import type { Assertion, Fact } from '../../../core/history/history.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { formatValue } from '../../../core/verdict/format-value.ts';
import { measures } from '../../../measures/index.ts';
import { estimateOf, type FaultPlan, type RunPlan } from '../../../runner/plan-run.ts';
import type { CapabilityStatus } from '../../../runner/preflight/capabilities.ts';

/** A plan as text: the phases in order, and each fault with its target, limits and prediction. */
export function planReport(plan: RunPlan): string {
  const { header, blows, memoryMiB, spans } = plan;
  const { topology, workloads, expect } = header;
  const { leastMs, mostMs, because } = estimateOf(plan);
  const asked = workloads.map(
    ({ name, system, lanes, intervalMs }) =>
      `${name} on ${system}: ${rate(intervalMs)} operations/s from ${lanes} ${lanes === 1 ? 'client' : 'clients'}`,
  );
  return [
    `${header.scenario}: ${shortLine(header.title)}`,
    `  seed ${header.seed}; nothing is started`,
    '',
    `  form    ${topology.name}: ${topology.machines.join(', ')}; at most ${memoryMiB} MiB of memory`,
    ...factLines(topology.settings),
    ...asked.map((line, index) => `${index === 0 ? '  load    ' : '          '}${line}`),
    `  steady  until the cluster is healthy for ${formatMs(spans.steady.leastMs)}, within ${formatMs(spans.steady.mostMs)}`,
    `  chaos   ${blows.length === 1 ? '1 fault' : `${blows.length} faults`}`,
    ...blows.flatMap(faultLines),
    ...conditionLines(blows),
    '  heal    all faults that are still active',
    `  settle  until the cluster is healthy again, within ${formatMs(spans.settle.mostMs)}`,
    '  final   read the data on every node, before and after restarting all nodes',
    '',
    `  expected: ${expect.map(describeLimit).join(', ') || 'nothing: the verdict will be unknown'}`,
    ...hostLines(plan),
    `  takes ${formatMs(leastMs)} to ${formatMs(mostMs)}: ${because}`,
    plan.refused === undefined
      ? `  next: ${header.replay}`
      : `  the run will be refused: ${plan.refused}`,
  ].join('\n');
}

const rate = (intervalMs: number): string => String(Number((1_000 / intervalMs).toFixed(2)));

const factLines = (settings: Readonly<Record<string, Fact>>): readonly string[] =>
  Object.entries(settings).flatMap(([name, value]) =>
    String(value)
      .split('\n')
      .map((line) => `          ${name}: ${line}`),
  );

function faultLines({
  number,
  blow,
  jitterMs,
  whom,
  note,
  expected,
  predicted,
  unread,
}: FaultPlan): string[] {
  const settings = Object.entries(blow.settings).filter(
    ([, value]) => value !== null && value !== '',
  );
  const settingsText = settings.map(([name, value]) => ` ${name} ${value}`).join(',');
  const lasts = blow.lastsMs > 0 ? ` for ${formatMs(blow.lastsMs)}` : '';
  return [
    `    ${number}  ${time(blow, jitterMs)}${afterTick(blow)}: ${blow.fault}${lasts}${settingsText === '' ? '' : ` (${settingsText.trim()})`}`,
    `       at ${blow.target}: ${describeTargets(whom)}`,
    ...(note === undefined ? [] : [`       note: ${note}`]),
    ...expected.map((one) => `       expected: ${describeLimit({ ...one, blow: undefined })}`),
    ...predicted.map(
      ({ system, of, prediction: { minMs, maxMs } }) =>
        `       predicted: ${minMs === maxMs ? '' : `${formatMs(minMs)} to `}${formatMs(maxMs)} (${system}: ${of})`,
    ),
    ...(predicted.length === 0
      ? [
          `       predicted: nothing; ${unread ?? 'no setting determines the downtime of this fault'}`,
        ]
      : []),
  ];
}

/**
 * Warns that a seeded choice depends on the earlier choices, and a vacant role skips its choice.
 */
function conditionLines(injections: readonly FaultPlan[]): readonly string[] {
  const role = injections.findIndex(({ whom }) => whom.by === 'role');
  const isFollowed = role >= 0 && injections.slice(role).some(({ whom }) => whom.by === 'seed');
  return isFollowed
    ? ['       the seed’s choices apply only if some machine has each targeted role']
    : [];
}

const afterTick = ({ tick }: FaultPlan['blow']): string =>
  tick === undefined ? '' : `, and then ${formatMs(tick.afterMs)} after a tick of ${tick.of}`;

function time({ atMs, recoveredWithinMs = 0 }: FaultPlan['blow'], jitterMs: number): string {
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
    case 'seed-and-order':
      return `chosen from ${targets.among.join(', ')} by the seed and the order of the faults`;
  }
}

type Limit = Pick<Assertion, 'measure' | 'atMost' | 'workload' | 'system'> & {
  readonly blow?: number | undefined;
};

function describeLimit({ measure, atMost, blow, workload, system }: Limit): string {
  const found = measures.find(({ name }) => name === measure);
  const value = found === undefined ? String(atMost) : formatValue(found, atMost);
  const most = atMost === 0 ? 'none' : `at most ${value}`;
  const about = [
    ...(blow === undefined ? [] : [`of fault ${blow + 1}`]),
    ...(workload === undefined ? [] : [`of ${workload}`]),
    ...(system === undefined ? [] : [`of ${system}`]),
  ];
  return [measure, ...about, most].join(' ');
}

function hostLines({ host }: RunPlan): readonly string[] {
  if (host.length === 0) return ['  this host: no special kernel features are needed'];
  return host.map(describeCapability);
}

function describeCapability({ capability, status, because, cure }: CapabilityStatus): string {
  const { needs } = capabilities[capability];
  switch (status) {
    case 'there':
      return `  this host has ${capability}: ${needs}`;
    case 'lacking':
      return `  this host lacks ${capability}: ${needs} (${because}); the run will be skipped; fix: ${cure}`;
    case 'not-tried':
      return `  this host must have ${capability}: ${needs}; not checked: ${because}`;
  }
}
