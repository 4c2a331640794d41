import { formatMs } from '../../../core/text/duration.ts';
import { nounFor, plural } from '../../../core/text/wording.ts';
import type { VerdictKind } from '../../../judge/verdict/verdict.ts';
import { toConsole } from '../../../report/document/console.ts';
import { type Row, row, table } from '../../../report/document/document.ts';
import { symbols } from '../../../report/text/format.ts';
import { type Coverage, type CoverageRow, type State, states } from '../coverage.ts';
import type { Exploration, Explored } from '../explore.ts';
import type { Finding } from '../findings.ts';

/** A search's parameters and results. */
export interface ExplorationReport extends Exploration {
  readonly topology: string;
  readonly seed: number;
  readonly machines: readonly string[];
  readonly atOnce: number;
  readonly limit: 'promised' | 'beyond';
  readonly without: readonly string[];
  /** The command that repeats the search. */
  readonly again: string;
  /** The folder with its files and runs. */
  readonly folder: string;
}

/** A search as text: what was tried, what was found, and what to do next. */
export function exploreReport(report: ExplorationReport): string {
  const { runs, topology, seed, coverage, moments, findings, tookMs, again, folder } = report;
  const inconclusive = runs.filter(
    ({ verdict, missedEvent }) => verdict !== 'pass' && verdict !== 'fail' && !missedEvent,
  );
  const missed = runs.filter(({ missedEvent }) => missedEvent).length;
  return [
    `${topology}: ${plural(runs.length, 'schedule')} from seed ${seed} in ${formatMs(tookMs)}: ${verdictsOf(runs)}`,
    limits(report),
    coverageTable(coverage),
    `tried: ${coverage.triedCells} of ${coverage.cells} combinations of a fault and a cluster state`,
    `a further fault hit ${moments.hit.length} of the ${plural(moments.seen.length, 'moment')} that the recoveries showed`,
    ...(missed === 0
      ? []
      : [
          `${symbols.unknown} in ${plural(missed, 'schedule')}, an event did not come again; nothing else was wrong`,
        ]),
    ...[
      ...Map.groupBy(
        runs.flatMap(({ waived = [] }) => waived),
        (one) => one,
      ),
    ].map(([what, { length }]) => `waived: ${what}, in ${plural(length, 'schedule')}`),
    ...inconclusive.map(
      ({ verdict, scenario, because }) => `${symbols[verdict]} ${scenario}: ${because}`,
    ),
    ...findings.flatMap(findingLines),
    ...outcome(report),
    `  repeat: ${again}`,
    `  files:  ${folder}`,
  ].join('\n');
}

/** The line that is printed when a run ends. */
export function exploredLine({ index, verdict, title, because, waived }: Explored): string {
  const remark = waived === undefined ? '' : ` (waived: ${waived.join(', ')})`;
  return `schedule ${index + 1}: ${symbols[verdict]} ${verdict}${remark}: ${title}${verdict === 'pass' ? '' : `: ${because}`}`;
}

/** `failed in 3 of 4 runs`, and what follows from that. */
export const rateOf = ({ failed, runs, status }: Finding): string =>
  `failed in ${failed} of ${plural(runs, 'run')}${STATUS_REMARKS[status]}`;

const STATUS_REMARKS: Readonly<Record<Finding['status'], string>> = {
  confirmed: '',
  rare: ', so it is not confirmed',
  unfinished: '; the search ended before it was confirmed',
};

function findingLines(finding: Finding, at: number): readonly string[] {
  const { because, faults, likelyCause, schedules, file, replay, folder, status } = finding;
  const labelled = (label: string, texts: readonly (string | undefined)[]): readonly string[] =>
    texts
      .filter((text) => text !== undefined)
      .map((text, line) => `  ${(line === 0 ? `${label}:` : '').padEnd(8)}${text}`);
  return [
    '',
    `${symbols.fail} finding ${at + 1}: ${because}`,
    ...labelled('faults', faults),
    ...labelled('cause', likelyCause),
    ...labelled('rate', [
      `${rateOf(finding)} (found by ${nounFor(schedules.length, 'schedule')} ${schedules.map((index) => index + 1).join(', ')})`,
    ]),
    ...labelled('saved', [file]),
    ...labelled('run', [replay]),
    ...labelled('report', [folder]),
    ...labelled('next', [
      status === 'confirmed' || folder === undefined
        ? undefined
        : `blackstart shrink ${folder} --repeat 1/5`,
    ]),
  ];
}

function outcome({ endedBy, findings, runs, coverage }: ExplorationReport): readonly string[] {
  const last = runs.at(-1);
  // A shard that was interrupted, or is of an earlier release, has failed schedules without a finding.
  const failed = runs.filter(({ verdict }) => verdict === 'fail');
  const others = failed.filter(
    ({ index }) => !findings.some(({ schedules }) => schedules.includes(index)),
  );
  if (failed.length > 0) {
    const confirmed = findings.filter(({ status }) => status === 'confirmed').length;
    return [
      '',
      ...others.flatMap(({ because, replay }) => [
        `${symbols.fail} violation: ${because}`,
        `  run:    ${replay}`,
      ]),
      `${symbols.fail} ${plural(failed.length, 'failed schedule')}, ${plural(findings.length, 'finding')}, ${confirmed} confirmed; ${ENDS[endedBy]}`,
    ];
  }
  switch (endedBy) {
    case 'violation':
    case 'time':
      return [
        coverage.triedCells === 0
          ? `${symbols.unknown} unknown: no injected fault could be verified`
          : `${symbols.pass} no violation within the time budget; untried combinations may still fail`,
      ];
    case 'errors':
      return [`${symbols.error} stopped: the last runs could not be carried out: ${last?.because}`];
    case 'interrupted':
      return [`${symbols.error} interrupted; no violation was found until then`];
  }
}

const ENDS: Readonly<Record<Exploration['endedBy'], string>> = {
  violation: 'the search stopped there',
  time: 'the time is over',
  errors: 'the last runs could not be carried out',
  interrupted: 'the search was interrupted',
};

function limits({ limit, machines, without }: ExplorationReport): string {
  if (limit === 'beyond')
    return 'including faults that the topology does not guarantee to survive (--beyond)';
  return [`faults target ${machines.join(', ')}`, ...without.map((one) => `left out: ${one}`)].join(
    '\n',
  );
}

/** The states as shown to users. The JSON keeps the stored names. */
const stateLabels: Readonly<Record<State, string>> = {
  'all well': 'while healthy',
  'another harm': 'during another fault',
  'not yet back': 'while recovering',
};

function coverageTable({ rows }: Coverage): string {
  const columns = ['fault', ...states.map((state) => stateLabels[state]), 'roles hit'];
  return toConsole(table({ columns, rows: rows.map(rowOf), widths: 'natural' }));
}

function rowOf({ move, tried, roles }: CoverageRow): Row {
  const times = (state: State) => (tried[state] === undefined ? '·' : String(tried[state]));
  const met = Object.entries(roles).map(([role, often]) => `${roleLabel(role)} ${often}`);
  return row(move, ...states.map(times), met.join(', '));
}

const roleLabel = (role: string): string => (role === 'none' ? 'down' : role);

function verdictsOf(runs: readonly Explored[]): string {
  const kinds = Map.groupBy(runs, ({ verdict }): VerdictKind => verdict);
  return [...kinds].map(([kind, all]) => `${symbols[kind]} ${all.length} ${kind}`).join(', ');
}

/** The exit code, as for a run: 0 no violation, 1 a violation, 2 unknown, 3 error. */
export function exploreExitCode({ endedBy, runs }: Pick<Exploration, 'endedBy' | 'runs'>): number {
  if (runs.some(({ verdict }) => verdict === 'fail')) return 1;
  if (endedBy !== 'time') return 3;
  return runs.some(({ verdict }) => verdict === 'pass') ? 0 : 2;
}

/** A search as JSON; docs/reference/formats.md lists its fields. */
export function exploreJson(report: ExplorationReport): object {
  const { violation } = report;
  return {
    format: 'blackstart-exploration',
    version: 1,
    ...report,
    violation: violation === undefined ? null : violation,
  };
}
