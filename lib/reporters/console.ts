import { styleText } from 'node:util';
import Table from 'cli-table3';
import { formatValue } from '../core/format-value.ts';
import type { Report } from '../core/report.ts';
import { shortLine } from '../core/short-line.ts';
import type { Judgement, VerdictKind } from '../core/verdict.ts';
import { faultNotes } from './blows.ts';
import { describeEvent } from './describe-event.ts';
import { downLines } from './down-lines.ts';
import { evidenceLines } from './evidence-lines.ts';
import { formatFinding, formatNotApplicable, formatSubject, symbols } from './format.ts';
import { lastRestart } from './last-restart.ts';
import { logsAround } from './logs-around.ts';
import { otherSettings } from './other-settings.ts';
import { formatTime } from './time.ts';
import { whySoLong } from './why-so-long.ts';

const colours = {
  pass: 'green',
  fail: 'red',
  unknown: 'yellow',
  skipped: 'cyan',
  error: 'magenta',
} as const;

export interface ConsoleOptions {
  readonly colour: 'yes' | 'no';
}

/** A run's verdict as a person reads it in a terminal: the table, the reasons, the way back. */
export function consoleReport(report: Report, { colour }: ConsoleOptions): string {
  const { history, verdict } = report;
  const { header } = history;
  const { notApplicable = [] } = verdict;
  const paint = (kind: VerdictKind, text: string) =>
    colour === 'yes' ? styleText([colours[kind], 'bold'], text, { validateStream: false }) : text;
  const mark = (kind: VerdictKind) => paint(kind, `${symbols[kind]} ${kind}`);
  // A name is not cut short: `cinder-scheduler,` and a blank on each side.
  const subjects = verdict.judgements.flatMap(({ finding }) =>
    formatSubject(finding.subject).split(' '),
  );
  const ofWidth = Math.min(22, Math.max(16, ...subjects.map(({ length }) => length + 2)));
  const table = new Table({
    head: ['', 'measure', 'of', 'found', 'expected'],
    style: { head: [], border: [], compact: true },
    wordWrap: true,
    colWidths: [11, 17, ofWidth, 52 - ofWidth, 18],
  });
  const isExpected = verdict.judgements.length > 0;
  table.push(
    ...(isExpected ? verdict.judgements.map((judgement) => row(judgement, mark)) : foundIn(report)),
  );
  const wasJudged = verdict.kind !== 'error' && verdict.kind !== 'skipped';
  // Where it never came to a blow, every row would say so again, and hide why.
  const hasRows = verdict.kind !== 'unknown' || !endedUnsteady(report);
  const judged = wasJudged && hasRows ? [table.toString()] : [];
  const others = verdict.doubts.filter((doubt) => doubt !== verdict.because);
  const doubts = wasJudged ? others : [];
  return [
    `${shortLine(header.title)}  (${header.scenario}, seed ${header.seed})`,
    ...faultNotes(history).map((note) => `  note:   ${note}`),
    ...judged,
    ...(wasJudged ? whySoLong(report) : []),
    `${mark(verdict.kind)}: ${verdict.because}`,
    ...(wasJudged ? notApplicable : []).map(
      (one) => `  not applicable: ${formatNotApplicable(one)}`,
    ),
    ...downLines(history).map((line) => `  ${line}`),
    ...doubts.map((doubt) => `  in doubt: ${doubt}`),
    ...firstOf('settings', otherSettings(history)),
    ...firstOf('restart', lastRestart(history)),
    ...(wasJudged ? verdict.judgements.flatMap((judgement) => evidence(report, judgement)) : []),
    ...(verdict.hint === undefined ? [] : [`  next:   ${verdict.hint}`]),
    `  again:  ${header.replay}`,
  ].join('\n');
}

const endedUnsteady = ({ history: { events } }: Report): boolean =>
  events.of('steadiness').some(({ steady }) => !steady) &&
  !events.of('phase').some(({ phase }) => phase === 'chaos');

/** The first of them, and how many more the page has. */
const firstOf = (title: string, [first, ...more]: readonly string[]): readonly string[] =>
  first === undefined
    ? []
    : [
        `  ${title}: ${shortened(first)}${more.length === 0 ? '' : `; ${more.length} more on the page`}`,
      ];

/** What there is to know where nothing was expected: of the data all, of times those of the whole service. */
const foundIn = ({ measurements }: Report): string[][] =>
  measurements
    .filter(({ measure: { kind, name } }) => kind === 'safety' || TIMES.includes(name))
    .flatMap(({ measure, findings }) =>
      findings.map((finding) => [
        '',
        measure.name,
        formatSubject(finding.subject),
        [formatFinding(measure, finding), finding.note].filter((words) => words !== '').join('; '),
        '–',
      ]),
    );

const LOG_LINES = 8;
const LINE_LENGTH = 200;

/** What a failed expectation rests on: the events, and what services logged near the last of them. */
function evidence({ history }: Report, { measure, finding, verdict }: Judgement): string[] {
  // The nodes that are down are listed above, with their own log lines.
  if (verdict !== 'fail' || measure.implied) return [];
  const { events } = history;
  const last = Math.max(...finding.evidence.map((position) => events.at(position)?.t ?? 0));
  const { lines, leftOut } = logsAround(events.of('log'), [last], {
    most: LOG_LINES,
    alike: 'one',
  });
  return [
    `  evidence: ${[measure.name, formatSubject(finding.subject)].filter((words) => words !== '').join(' of ')}`,
    ...evidenceLines(history, finding.evidence),
    ...lines.map((event) => `${formatTime(event.t)}  ${describeEvent(event, events)}`),
    ...(leftOut > 0
      ? [`${leftOut.toLocaleString('en')} more log lines within a second of that`]
      : []),
  ].map((text, index) => `${index === 0 ? '' : '    '}${shortened(text)}`);
}

const shortened = (text: string): string =>
  text.length > LINE_LENGTH ? `${text.slice(0, LINE_LENGTH)} ...` : text;

const TIMES = ['rto.all', 'rto.redundancy'];

function row(
  { measure, finding, expectation, verdict }: Judgement,
  mark: (kind: VerdictKind) => string,
): string[] {
  const { atMost } = expectation;
  return [
    mark(verdict),
    measure.name,
    formatSubject(finding.subject),
    [formatFinding(measure, finding), finding.note].filter((words) => words !== '').join('; '),
    atMost === 0 ? 'none' : `at most ${formatValue(measure, atMost)}`,
  ];
}
