import { formatElapsed } from './format-elapsed.ts';
import { type Line, paint, type Span, span, truncate, withRight } from './line.ts';
import { fitToRows, gap, type Ranked, ranks } from './ranked.ts';
import { renderFaults } from './render-faults.ts';
import { renderLoads, renderTotals } from './render-loads.ts';
import { renderMachines, renderRedundancy } from './render-machines.ts';
import type { HarnessState, LiveState, PhaseState, Place, RunState } from './state.ts';

/** The size and capabilities of the terminal. */
export interface Viewport {
  readonly columns: number;
  /** The maximum number of lines. */
  readonly rows: number;
  readonly colour: 'yes' | 'no';
}

/** Renders a trial as lines that fit the terminal's width and height. */
export function render(state: LiveState, { columns, rows, colour }: Viewport): readonly string[] {
  const lines = [
    ...heading(state, columns),
    ...(state.run ? body(state.run, columns) : []),
    ...waitLines(state),
  ];
  return fitToRows(lines, rows).map((line) => paint(truncate(line, columns), colour));
}

function heading(state: LiveState, columns: number): readonly Ranked[] {
  const { scenario, title, place, activity, forMs, notice, run } = state;
  const name: Line = [span(scenario, 'strong'), span(`: ${title}`)];
  const doing: Line = [span(`${formatElapsed(forMs).padStart(8)}  `, 'dim'), span(activity)];
  const seed: Line = run === undefined ? [] : [span(`seed ${run.seed}`, 'dim')];
  return [
    { line: withRight(name, describePlace(place), columns), rank: ranks.title },
    { line: withRight(doing, seed, columns), rank: ranks.activity },
    ...(notice === undefined ? [] : [{ line: [span(`! ${notice}`, 'bad')], rank: ranks.notice }]),
  ];
}

/** These lines come and go, so they are the last. The state has its own, because it is long. */
const waitLines = ({ wait }: LiveState): readonly Ranked[] =>
  (wait?.split(/; (?=last state)/) ?? []).map((text) => ({
    line: [span(`…  ${text}`, 'dim')],
    rank: ranks.wait,
  }));

function describePlace({ scenario, scenarios, trial, trials }: Place): Line {
  const parts = [
    ...(scenarios > 1 ? [`scenario ${scenario} of ${scenarios}`] : []),
    ...(trials > 1 ? [`trial ${trial} of ${trials}`] : []),
  ];
  return parts.length === 0 ? [] : [span(parts.join(', '), 'strong')];
}

function body(run: RunState, columns: number): readonly Ranked[] {
  const isOver = run.loads.length > 0 && run.loads.every(({ stage }) => stage === 'over');
  const sections = [
    [{ line: run.phases.flatMap(phaseSpans), rank: ranks.phases }],
    isOver ? renderTotals(run.loads) : renderLoads(run.loads),
    renderMachines(run.machines, columns),
    // Hide redundancy after the load ends, because the harness itself restarts the cluster then.
    isOver ? [] : renderRedundancy(run.redundancies),
    renderFaults(run.faults),
    run.harness === undefined ? [] : [{ line: harnessLine(run.harness), rank: ranks.harness }],
  ];
  return sections.filter((section) => section.length > 0).flatMap((section) => [gap, ...section]);
}

function phaseSpans({ phase, stage, forMs }: PhaseState): readonly Span[] {
  switch (stage) {
    case 'to come':
      return [span(`· ${phase}  `, 'dim')];
    case 'under way':
      return [span(`▶ ${phase} ${formatElapsed(forMs)}`, 'strong'), span('  ')];
    case 'over':
      return [span(`✓ ${phase} ${formatElapsed(forMs)}  `, 'dim')];
  }
}

function harnessLine({ lateMs, worstMs, toleratedMs }: HarnessState): Line {
  const text = `harness late by at most ${round(lateMs)} ms in the last second, ${round(worstMs)} ms in the run`;
  if (worstMs <= toleratedMs) return [span('●  ', 'dim'), span(text, 'dim')];
  return [span('!  ', 'attention'), span(`${text}: this reduces accuracy`, 'attention')];
}

const round = (ms: number): string => ms.toFixed(ms < 10 ? 1 : 0);
