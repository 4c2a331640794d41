import { formatElapsed } from './format-elapsed.ts';
import { lineWidth, row, type Span, span, widthOf } from './line.ts';
import { type Ranked, ranks } from './ranked.ts';
import type { MachineState, RedundancyState, ReportedRole } from './state.ts';

const signs = {
  primary: span('◆', 'good'),
  replica: span('◇', 'good'),
  'no role': span('·', 'dim'),
  runs: span('●', 'good'),
  silent: span('✕', 'bad'),
} as const satisfies Readonly<Record<ReportedRole['is'], Span>>;

/**
 * One row per machine: its power, the role that it reports in each system, and its active faults.
 */
export function renderMachines(
  machines: readonly MachineState[],
  columns: number,
): readonly Ranked[] {
  const systems = [
    ...new Set(machines.flatMap(({ reportedRoles }) => reportedRoles.map(({ system }) => system))),
  ].sort();
  const inWords = tableInWords(machines, systems);
  const fits = inWords.every(({ line }) => lineWidth(line) <= columns);
  return fits ? inWords : tableInSigns(machines, systems);
}

function tableInWords(machines: readonly MachineState[], systems: readonly string[]) {
  const rows = machines.map((machine) => [
    powerSign(machine),
    span(machine.name),
    span(machine.power, powerSign(machine).style),
    ...roleCells(machine, systems, describeRole),
    span(
      machine.activeFaults.map(({ fault, number }) => `${fault} (${number})`).join(', '),
      'attention',
    ),
  ]);
  return tableOf(['', 'machine', 'power', ...systems, 'faults'], rows);
}

function tableInSigns(machines: readonly MachineState[], systems: readonly string[]) {
  const rows = machines.map((machine) => [
    powerSign(machine),
    span(machine.name),
    ...roleCells(machine, systems, ({ is }) => signs[is].text),
    span(machine.activeFaults.map(({ number }) => number).join(' '), 'attention'),
  ]);
  const legend = '   ● power  ○ none  ◆ primary  ◇ replica  · no role  ✕ silent';
  return [
    ...tableOf(['', 'machine', ...systems, 'fault'], rows),
    { line: [span(legend, 'dim')], rank: ranks.heading },
  ];
}

const powerSign = ({ power }: MachineState): Span =>
  power === 'on' ? span('●', 'dim') : span('○', 'attention');

const roleCells = (
  { reportedRoles }: MachineState,
  systems: readonly string[],
  say: (reported: ReportedRole) => string,
): readonly Span[] =>
  systems.map((system) => {
    const reported = reportedRoles.find((one) => one.system === system);
    return reported === undefined ? span('') : span(say(reported), signs[reported.is].style);
  });

function tableOf(words: readonly string[], rows: readonly (readonly Span[])[]): readonly Ranked[] {
  const heading = words.map((word) => span(word, 'dim'));
  const widths = words.map((_, place) =>
    Math.max(...[heading, ...rows].map((cells) => widthOf(cells[place]?.text ?? ''))),
  );
  return [
    { line: row(heading, widths), rank: ranks.heading },
    ...rows.map((cells) => ({ line: row(cells, widths), rank: ranks.machine })),
  ];
}

const describeRole = ({ is, forMs }: ReportedRole): string =>
  is === 'silent' ? `✕ silent ${formatElapsed(forMs)}` : `${signs[is].text} ${is}`;

/** One line for each system that lacks redundancy, and one for all systems with full redundancy. */
export function renderRedundancy(redundancies: readonly RedundancyState[]): readonly Ranked[] {
  const lacking = redundancies.filter(({ full }) => !full);
  const full = redundancies.filter((one) => one.full);
  const since = full.map(({ system, forMs }) => `${system} ${formatElapsed(forMs)}`);
  return [
    ...lacking.map(({ system, detail, forMs }) => ({
      line: [
        span('✕  ', 'bad'),
        span(`${system} lacks redundancy for ${formatElapsed(forMs)}`),
        span(`: ${detail}`, 'dim'),
      ],
      rank: ranks.redundancyLacking,
    })),
    ...(full.length === 0
      ? []
      : [
          {
            line: [span('●  ', 'good'), span(`redundancy full: ${since.join(', ')}`)],
            rank: ranks.redundancyFull,
          },
        ]),
  ];
}
