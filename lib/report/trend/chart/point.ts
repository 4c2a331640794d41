import { type Html, html } from '../../html/markup.ts';
import { formatFinding } from '../../text/format.ts';
import type { Point } from '../series.ts';
import type { StoredRun } from '../stored-run.ts';
import type { Scale } from './scale.ts';

const CIRCLE = 'm-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0';

/** Paths relative to a point. A page has up to 30,000 points, and would open slowly with a `<use>` for each. */
const SHAPES = {
  pass: CIRCLE,
  fail: 'm-3.6-3.6l7.2 7.2m0-7.2l-7.2 7.2',
  measured: 'm0-4l4 4-4 4-4-4z',
  doubtful: CIRCLE,
  censored: 'm0-5.5l4.6 8.5h-9.2z',
  missing: 'm-2.2-6.2a2.3 2.3 0 1 1 3 2.4q-.8.4-.8 1.6m0 2.2v.4',
} as const;

type Shape = keyof typeof SHAPES;

/** Draws one point. Both shape and colour show its status, as in the legend. */
export function pointOf(point: Point, index: number, { x, y }: Scale): Html {
  const { finding, inconclusiveReason, verdict, isComparable, run } = point;
  const shape = shapeOf(point);
  const isStated = verdict === shape ? undefined : verdict;
  const found = formatFinding({ unit: 'ms' }, finding);
  const text = [found, isStated, inconclusiveReason].filter(Boolean).join('; ');
  const faded = isComparable ? '' : ' other';
  return html`<path class="p-${shape}${faded}" d="M${x(index)} ${y(heightOf(finding) ?? 0)}${SHAPES[shape]}" data-at="${index}"><title>${run.results.startedAt.slice(5, 16).replace('T', ' ')}: ${text}</title></path>`;
}

function shapeOf({ finding, inconclusiveReason, verdict }: Point): Shape {
  if (finding.status === 'unknown') return 'missing';
  if (finding.status === 'censored') return 'censored';
  if (inconclusiveReason !== undefined) return 'doubtful';
  return verdict === 'pass' || verdict === 'fail' ? verdict : 'measured';
}

/** The shape of a point, for the legend. */
export const legendShape = (shape: Shape): Html =>
  html`<svg viewBox="-7.5 -9.5 15 15"><path class="p-${shape}" d="M0 0${SHAPES[shape]}"/></svg>`;

/** The y value of a finding; undefined if the finding is unknown. */
export const heightOf = (finding: Point['finding']): number | undefined =>
  finding.status === 'known'
    ? finding.value
    : finding.status === 'censored'
      ? finding.atLeast
      : undefined;

/** Error bars for the resolution of each value, if they are long enough to be visible. */
export function errorBars(
  points: readonly Point[],
  places: ReadonlyMap<StoredRun, number>,
  { x, y }: Scale,
): Html | undefined {
  const path = points.map(({ finding, run }) => {
    if (finding.status !== 'known') return '';
    const { value, resolution } = finding;
    const [low, high] = [y(Math.max(0, value - resolution)), Math.max(0, y(value + resolution))];
    return low - high > 8 ? `M${x(places.get(run) ?? 0)} ${low}V${high}` : '';
  });
  return html`<path class="blur" d="${path.join('')}"/>`;
}
