import { formatMs } from '../../core/duration.ts';
import { formatValue } from '../../core/format-value.ts';
import { shortList } from '../../core/short-list.ts';
import type { Curve, Point } from '../curves.ts';
import type { SweepPlan, SweptTimer } from '../plan-sweep.ts';
import type { SweepReport } from '../sweep-report.ts';

/** What is done, and what moments count from. */
export function planWords({
  blow,
  timer,
  otherTimers,
  moments,
  runs,
  seed,
}: SweepPlan): readonly string[] {
  const period = formatMs(timer.periodMs);
  const over = timer.name === undefined ? period : `one period of ${timer.name} (${period})`;
  return [
    `${blow}, at ${moments} moments over ${over}: ${runs.length} runs, seed ${seed}.`,
    timer.tick === undefined
      ? 'No tick of it can be seen: moments count from when the cluster is steady, which may be another place of the period in each run.'
      : `Moments are measured in each run, from ${timer.tick} to the harm.`,
    ...(otherTimers.length === 0
      ? []
      : [`It also meets ${otherTimers.join(', ')}: --timer chooses.`]),
  ];
}

export const sinceWords = ({ tick = 'the first moment' }: SweptTimer): string => `after ${tick}`;

const NAMES: Readonly<Record<string, string>> = {
  'rto.all': 'outage',
  'lost-writes': 'lost writes',
  rpo: 'RPO',
};

export const curveName = ({ measure, workload }: Curve): string =>
  `${NAMES[measure.name]} of ${workload}`;

export function pointWords({ measure }: Curve, { value, resolution, isCensored }: Point): string {
  if (isCensored) return `at least ${formatValue(measure, value)}`;
  return `${formatValue(measure, value)}${resolution > 0 ? ` ± ${formatValue(measure, resolution)}` : ''}`;
}

/** Where all is 0 a sentence says enough. */
export const isWorthDrawing = ({ points }: Curve): boolean => points.some(({ value }) => value > 0);

/** Where nothing was lost, an RPO says no more than that. */
export const toldCurves = ({ curves }: SweepReport): readonly Curve[] =>
  curves.filter((curve) => curve.measure.name !== 'rpo' || isWorthDrawing(curve));

/** When it costs how much. */
export function curveSentence(curve: Curve, timer: SweptTimer): string {
  const { points, unknown, dependsOnMoment } = curve;
  const byValue = points.toSorted((one, other) => one.value - other.value);
  const [least, most] = [byValue[0], byValue.at(-1)];
  if (least === undefined || most === undefined) return 'Unknown in every run.';
  const rest = unknown === 0 ? '' : ` Unknown in ${unknown} more.`;
  const spared = points.filter(({ value, isCensored }) => value === 0 && !isCensored);
  if (spared.length === points.length) return `None in ${counted(points.length)}.${rest}`;
  if (least.value === most.value)
    return `${pointWords(curve, most)} in ${counted(points.length)}.${rest}`;
  const at = ({ atMs }: Point) => formatMs(atMs);
  const range = dependsOnMoment
    ? `It depends on the moment: from ${pointWords(curve, least)} at ${at(least)} to ${pointWords(curve, most)} at ${at(most)} ${sinceWords(timer)}.`
    : `From ${pointWords(curve, least)} to ${pointWords(curve, most)}; not shown to depend on the moment in ${counted(points.length)}.`;
  const none =
    spared.length === 0
      ? ''
      : ` None in ${spared.length} of ${counted(points.length)}, at ${shortList([...new Set(spared.map(at))], 5)}.`;
  return `${range}${none}${rest}`;
}

export function verdictWords({ plan, runs, verdict }: SweepReport): string {
  const kinds = [...Map.groupBy(runs, (run) => run.verdict)].map(
    ([kind, { length }]) => `${length} ${kind}`,
  );
  const missing = plan.runs.length - runs.length;
  return `${verdict}: of ${counted(plan.runs.length)} ${[...kinds, ...(missing > 0 ? [`${missing} not made`] : [])].join(', ')}`;
}

const counted = (runs: number): string => (runs === 1 ? '1 run' : `${runs} runs`);
