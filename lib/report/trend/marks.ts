import { type Html, html } from '../html/markup.ts';
import type { Cell } from './cell.ts';
import { describeDrift, describeFlakiness } from './format.ts';

/** A mark on a cell: its kind, shown as a symbol and a word, and the reason. */
export interface Mark {
  readonly kind: 'flaky' | 'slower' | 'faster';
  readonly because: string;
}

export const markSigns: Readonly<Record<Mark['kind'], string>> = {
  flaky: '⇄',
  slower: '▲',
  faster: '▼',
};

/** All marks of a cell. */
export function marksOf({ steadiness, drifting }: Cell): readonly Mark[] {
  return [
    ...(steadiness.isFlaky
      ? [{ kind: 'flaky', because: describeFlakiness(steadiness) } as const]
      : []),
    ...drifting.flatMap(({ measure, subject, drift }) =>
      drift === undefined
        ? []
        : [{ kind: drift.direction, because: `${measure} of ${subject}: ${describeDrift(drift)}` }],
    ),
  ];
}

/** Marks of the whole runs that none of the per-system cells shows. */
export function marksOfWhole(whole: Cell, cells: readonly Cell[]): readonly Mark[] {
  const isShown = cells.some(({ steadiness }) => steadiness.isFlaky);
  const steadiness = isShown ? { ...whole.steadiness, isFlaky: false } : whole.steadiness;
  const drifting = whole.drifting.filter(({ system }) => system === undefined);
  return marksOf({ ...whole, steadiness, drifting });
}

/** Every mark of a scenario. */
export const marksOfAll = (whole: Cell, cells: readonly Cell[]): readonly Mark[] => [
  ...marksOfWhole(whole, cells),
  ...cells.flatMap(marksOf),
];

/** Renders the marks of a cell, each kind once. */
export function markBadges(marks: readonly Mark[]): readonly Html[] {
  return [...Map.groupBy(marks, ({ kind }) => kind)].map(
    ([kind, all]) =>
      html`<span class="mark ${kind}" title="${all.map(({ because }) => because).join('; ')}"><b aria-hidden="true">${markSigns[kind]}</b> ${kind}</span>`,
  );
}
