import { basename, relative } from 'node:path';
import { describeTranslation } from '../../configuration/apply/translate.ts';
import {
  describeDifference,
  differenceLine,
  summarized,
} from '../../configuration/changes/difference.ts';
import { distinct } from '../../core/lists.ts';
import { formatMs } from '../../core/text/duration.ts';
import { plural } from '../../core/text/wording.ts';
import { isStatedIn, SCREEN, type ScreenItem } from '../../report/console/screen.ts';
import { type ColourOptions, toConsole } from '../../report/document/console.ts';
import {
  brief,
  type Content,
  capitalized,
  code,
  command,
  type Document,
  detail,
  figure,
  fold,
  hint,
  list,
  mark,
  note,
  only,
  paragraph,
  row,
  type Screen,
  section,
  type Text,
  table,
} from '../../report/document/document.ts';
import { toHtml } from '../../report/document/html.ts';
import { toMarkdown } from '../../report/document/markdown.ts';
import { describeAccepted, notJudged } from '../diff/summary.ts';
import { syntaxLines } from '../diff/syntax/result.ts';
import { changedPhases } from '../plan/predicted-times.ts';
import { type GateRun, isReused } from '../verdict/gate-run.ts';
import { comparisonsSection } from './comparisons.ts';
import { gateWaiverLines, mergedConditions } from './conditions.ts';
import { armName, FIGURE_STYLE, markedPatch } from './figures.ts';
import {
  formatCaveat,
  formatChange,
  formatDurabilityChange,
  formatExceededPrediction,
  formatRepeatedPairs,
} from './format.ts';
import { shortPatchLines } from './patch-lines.ts';
import { PREDICTION_COLUMNS, predictionRow } from './preview.ts';
import { causeLines, decidingRun, rehearsalLines } from './rehearsal.ts';
import type { GateReport } from './report.ts';

/** A pass gets as many rows of its table as fit on one screen, above the path of the report. */
export function gateConsole(report: GateReport, options: ColourOptions): string {
  const isPass = report.judgement.kind === 'pass';
  for (let rows = isPass ? PASS_ROWS : DECIDING_ROWS; ; rows -= 1) {
    const text = toConsole(gateDocument(report, rows).content, options);
    if (!isPass || rows === 0 || text.split('\n').length < SCREEN.rows) return text;
  }
}

const PASS_ROWS = 6;
const DECIDING_ROWS = 2;

export const gateMarkdown = (report: GateReport): string => toMarkdown(gateDocument(report));

export const gateHtml = (report: GateReport): string =>
  toHtml(gateDocument(report), { style: FIGURE_STYLE });

/**
 * A gate's result: the verdict, the change, and the comparisons that decided. The console has printed the whole
 * change before the first run, and shows `rows` comparisons.
 */
function gateDocument(report: GateReport, rows = 0): Document {
  const { judgement, id, plan, runs, startedAt, durationMs } = report;
  const { kind } = judgement;
  // What was accepted limits a pass, and does not matter to any other verdict.
  const accepted = kind === 'pass' ? '' : describeAccepted(report.differences);
  const because = judgement.because.replace(accepted, '');
  const [reason = '', ...rest] = because.split(END_OF_SENTENCE);
  const remarks = remarksOf(report);
  const length = `${plural(runs.length, 'run')} in ${formatMs(durationMs)}`;
  const screen: Screen = {
    type: 'screen',
    verdict: kind,
    because,
    results: [
      rest.length > 0 && detail(paragraph(rest.join('. ').replace(/\.?$/, '.'))),
      brief(paragraph(`Gate: ${formatChange(report)}  (${length})`)),
      detail(section('The change', change(report))),
      comparisonsSection(report, rows),
    ],
    findings: [...changeItems(report), ...(kind === 'pass' ? remarkItems(remarks) : [])],
    causes: kind === 'pass' ? [] : causeItems(report),
    rest: 'in the report',
    next: judgement.next,
    commands: section('Repeat', commands(report)),
  };
  const lists = remarks.map(({ title, label, items }) =>
    list(items, { title, prefix: `  ${label}: ` }),
  );
  return {
    title: capitalized(formatChange(report)),
    verdict: { kind, because: reason },
    content: [
      brief(list(summarized(notJudged(report.differences)).map(differenceLine), { prefix: '  ' })),
      kind !== 'pass' && brief(lists),
      screen,
      detail([
        fold('From the run that shows it', code(causeLines(report))),
        section('Notes', lists),
        section('Predicted recovery times', predictions(report)),
      ]),
      runs.length > 0 &&
        only(['html'], section('Runs', fold(`${length}, in order`, runTable(report)))),
    ],
    origin: [
      `Gate ${id}`,
      `seed ${plan.seed}`,
      startedAt.replace('T', ' ').replace(/\.\d+Z$/, ' UTC'),
    ],
  };
}

const END_OF_SENTENCE = /\. (?=[A-Z])/;

/** Markdown cuts off a longer diff. The page has all of it. */
const PATCH_LINES = 200;

/** A longer diff is folded, so that the comparisons stay in sight. */
const PATCH_LINES_IN_SIGHT = 20;

function change(report: GateReport): Content {
  const { changes, durability, translations, kept, gone } = report;
  const lines = changes.flatMap(({ patch }) => shortPatchLines(patch));
  const more =
    lines.length > PATCH_LINES ? [`... and ${lines.length - PATCH_LINES} more lines`] : [];
  const diff = [
    only(['markdown'], code([...lines.slice(0, PATCH_LINES), ...more], { language: 'diff' })),
    changes.map(({ patch }) => figure(() => markedPatch(patch))),
  ];
  return [
    only(['html'], list(report.differences.map(differenceLine))),
    only(['console', 'markdown'], list(summarized(report.differences).map(differenceLine))),
    lines.length > PATCH_LINES_IN_SIGHT ? fold('Changed lines', diff) : diff,
    list(syntaxLines(report.syntax), { title: 'Syntax' }),
    list(durability.map(formatDurabilityChange), { title: 'Durability' }),
    list(translations.map(describeTranslation), { title: 'Host-specific settings, not tested' }),
    list(kept, { title: 'Kept from the baseline' }),
    list(gone, { title: 'Removed (the candidate has the product’s main file, but not these)' }),
  ];
}

const CHANGES_SHOWN = 3;

/** The differences that the runs have used. All but the first few come last. */
const changeItems = ({ differences }: GateReport): readonly ScreenItem[] =>
  summarized(differences)
    .filter(({ status }) => status === 'exercised')
    .map((one, index) => ({
      label: 'change',
      text: describeDifference(one),
      rank: index < CHANGES_SHOWN ? index : Number.MAX_SAFE_INTEGER,
    }));

interface Remarks {
  readonly title: string;
  /** For the console. */
  readonly label: string;
  readonly items: readonly string[];
}

/** What limits the verdict, unless its reason says so already. The most important comes first. */
function remarksOf(report: GateReport): readonly Remarks[] {
  const { kind, code, because, unshown, baselineFailures } = report.judgement;
  const missing = kind === 'unknown' && report.runs.length > 0 ? unshown.map(({ why }) => why) : [];
  const rehearsals = code === 'interrupted' ? [] : rehearsalLines(report, because);
  const of = (title: string, label: string, all: readonly string[]): Remarks => ({
    title,
    label,
    items: distinct(all).filter((one) => !because.includes(one)),
  });
  return [
    of('Conditions', 'conditions', mergedConditions(report)),
    of('The baseline itself fails', 'the baseline itself fails', baselineFailures),
    of('Waivers', 'waiver', gateWaiverLines(report)),
    of('Missing evidence', 'missing evidence', missing),
    of('Found in the files', 'found in the files', report.caveats.map(formatCaveat)),
    of(
      'Slower than predicted',
      'slower than predicted',
      report.surprises.map(formatExceededPrediction),
    ),
    of('Applied to the running baseline', 'release', rehearsals),
    of('Repeated with one run at a time', 'repeated', formatRepeatedPairs(report.setAside)),
  ];
}

/** Each kind of remark gets one row of the screen before any gets a second. */
const remarkItems = (remarks: readonly Remarks[]): readonly ScreenItem[] =>
  remarks.flatMap(({ label, items }) => items.map((text, rank) => ({ label, text, rank })));

/** The deciding run shows how the change acts. */
function causeItems(report: GateReport): readonly ScreenItem[] {
  const { because } = report.judgement;
  const ofRun = decidingRun(report)?.likelyCause ?? [];
  return ofRun.filter((one) => one.label !== 'config' && !isStatedIn(because, one.text));
}

/** Each line can be copied as it is. */
function commands({ judgement, again }: GateReport): Content {
  const [first, ...more] = judgement.evidence.flatMap(({ run }) => (run.replay ? run : []));
  return [
    first && command(first.replay, { label: 'run', title: 'The run that shows it' }),
    first?.folder !== undefined && brief(command(relative('.', first.folder), { label: 'logs' })),
    only(
      ['html'],
      code(
        more.map(({ replay }) => replay),
        { title: 'Other runs that show it' },
      ),
    ),
    command(again, { label: 'repeat', title: 'The gate' }),
  ];
}

/** Markdown has only the predictions that a setting changes. */
function predictions({ predictions: all }: GateReport): Content {
  const rows = all.map((time) =>
    changedPhases(time).length > 0 ? predictionRow(time) : only(['html'], predictionRow(time)),
  );
  return [
    table({ columns: PREDICTION_COLUMNS, rows }),
    all.length > 0 &&
      hint('The downtime (rto.all) that is predicted from the configuration files alone.'),
  ];
}

const runTable = ({ runs }: GateReport): Content =>
  table({
    name: 'runs',
    columns: ['pair', 'scenario', 'arm', 'samples', 'verdict', 'rerun'],
    rows: runs.map((run) =>
      row(
        `${run.pair + 1}`,
        linkTo(run),
        armName(run.arm),
        `${run.samples.length}`,
        [mark(run.verdict), note(run.because)],
        { text: run.replay, style: 'code' },
      ),
    ),
  });

/** The run of an earlier baseline is not in this gate's folder. */
const linkTo = (run: GateRun): Text => ({
  text: run.scenario,
  href:
    run.folder === undefined || isReused(run)
      ? undefined
      : `runs/${encodeURIComponent(basename(run.folder))}/report.html`,
});
