import { styleText } from 'node:util';
import { describeTranslation, type Translation } from '../../configuration/apply/translate.ts';
import { differenceLine, summarized } from '../../configuration/changes/difference.ts';
import { type ChangedSetting, isNotUnderstood } from '../../configuration/changes/settings.ts';
import { printable } from '../../core/text/printable.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { nounFor, plural, shortList } from '../../core/text/wording.ts';
import { type ColourOptions, toConsole } from '../../report/document/console.ts';
import { note, type Row, row, table } from '../../report/document/document.ts';
import { describeBaseline } from '../diff/arms.ts';
import { describeBeside } from '../diff/beside-versions.ts';
import { canPredict } from '../diff/caveats.ts';
import type { DurabilityChange } from '../diff/durability-changes.ts';
import type { Change } from '../diff/patches.ts';
import { syntaxLines } from '../diff/syntax/result.ts';
import { areUntestable } from '../diff/untestable-settings.ts';
import { expectedMs } from '../plan/expected-time.ts';
import { describeMargin } from '../plan/margin.ts';
import {
  type GatePlan,
  isScreening,
  MIN_SAMPLES,
  samplesToHold,
  UNLIMITED_PAIRS,
} from '../plan/plan.ts';
import { changedPhases, type PredictedTime } from '../plan/predicted-times.ts';
import {
  formatCaveat,
  formatChange,
  formatChangedPhase,
  formatDurabilityChange,
  formatFaults,
  formatMinutes,
  formatPrediction,
} from './format.ts';
import { shortPatchLines } from './patch-lines.ts';
import { previewSummary } from './preview-summary.ts';
import { plannedRehearsalLines } from './rehearsal.ts';
import type { GatePreview } from './report.ts';

/** A longer diff is not printed. The HTML report and `candidate.diff` have it. */
const PATCH_LINES = 40;

/** Longer than any sentence that Blackstart writes. */
const LONGEST = 1_000;

/**
 * What a gate prints before the first run: the differences, their predicted effect, and the plan.
 */
export function previewReport(preview: GatePreview, { colour }: ColourOptions): string {
  const { baseline, candidate, changes, settings, caveats, plan, budgetMs, versions } = preview;
  const patches = (): readonly string[] =>
    changes
      .map(({ patch }) => printable(shortPatchLines(patch).join('\n')))
      .map((patch) => (colour === 'yes' ? painted(patch) : patch));
  const patchLines = changes.flatMap(({ patch }) => patch.split('\n')).length;
  const limit = budgetMs === undefined ? '' : `, for at most ${formatBudget(budgetMs)}`;
  const unread = caveats.flatMap((one) => one.unread ?? []);
  const read = settings.filter(
    (one) =>
      !isNotUnderstood(one) && !unread.some((program) => one.where.startsWith(`${program}: `)),
  );
  const isBeyond = areUntestable(read);
  const lacksBaseline =
    baseline === describeBaseline({ kind: 'own' }) && preview.translations.length > 0;
  const title =
    versions === undefined
      ? formatChange(preview)
      : `candidate ${versions.candidate} (${candidate}) against ${versions.baseline} (${baseline})`;
  const diff =
    patchLines > PATCH_LINES
      ? [
          `the diff has ${patchLines} lines, so it is not printed; a gate with runs saves it as candidate.diff`,
        ]
      : patches();
  const details = [
    '',
    'differences:',
    ...(versions === undefined || versions.baseline === versions.candidate
      ? []
      : [`  version: ${versions.baseline} → ${versions.candidate}`]),
    ...describeBeside(preview.besideVersions).map((sentence) => `    ${sentence}.`),
    ...summarized(preview.differences).map((one) => `  ${differenceLine(one)}`),
    ...(isMostlyDropped(read, caveats) && shrinksExistingFile(changes) ? [REPLACES_FILE_HINT] : []),
    ...syntaxLines(preview.syntax),
    '',
    ...caveats.map((one) => `found in the files: ${shortLine(formatCaveat(one), LONGEST)}`),
    ...(caveats.length === 0 ? [] : ['']),
    ...(canPredict(caveats) && !(plan.isProject && preview.predictions.length === 0)
      ? [
          predictionTable(preview.predictions, isBeyond),
          ...(isBeyond || preview.notPredicted.length === 0 || preview.predictions.length === 0
            ? []
            : [
                `no prediction for some or all workloads, so runs will measure: ${formatFaults(preview.notPredicted)}`,
              ]),
          ...preview.durability.map(lineOfDurability),
        ]
      : []),
    ...hostSpecificLines(preview.translations).map(
      (line) => `host-specific: ${shortLine(line, LONGEST)}`,
    ),
    ...namesIn('kept from the baseline, because the candidate has no such file', preview.kept),
    ...namesIn(
      'removed, because the candidate has the product’s main file but not these',
      preview.gone,
    ),
    ...(lacksBaseline ? [NO_BASELINE] : []),
    '',
    ...previewSummary(preview).map((line) => shortLine(line, LONGEST)),
    ...(plan.notJudged === undefined
      ? [
          ...plannedRehearsalLines(plan),
          `${formatSamples(plan)}${limit}; a regression is a recovery that is slower by more than ${describeMargin(plan.margin)}`,
          formatExpectedTime(preview),
        ]
      : []),
  ];
  return [printable(title), '', ...diff, ...details.map(printable)]
    .join('\n')
    .replace(/\n{3,}/g, '\n\n');
}

/**
 * Host-specific settings for a terminal: one line for each translated setting, and one line per
 * file for the settings that the harness supplies.
 */
export function hostSpecificLines(translations: readonly Translation[]): readonly string[] {
  const files = Map.groupBy(translations, ({ where }) => where.replace(/ line \d+$/, ''));
  return [...files].flatMap(([file, own]) => {
    const left = new Set(own.flatMap((one) => (isLeft(one) ? one.setting : [])));
    return [
      ...own.filter((one) => !isLeft(one)).map(describeTranslation),
      ...(left.size === 0 ? [] : [`${file}: ${[...left].join(', ')} -> left to the harness`]),
    ];
  });
}

/** A masked secret has the same text before and after. */
const isLeft = ({ said, becomes = said }: Translation): boolean => becomes === said;

function formatSamples(plan: GatePlan): string {
  const most = plan.pairs === UNLIMITED_PAIRS ? undefined : `up to ${plural(plan.pairs, 'sample')}`;
  const faults = `each fault of ${plan.scenarios.join(', ')}`;
  if (!isScreening(plan)) return `${most ?? 'as many samples as needed'} of ${faults}`;
  return `samples: one of ${faults}, and ${most ?? 'more'} if the candidate looks worse`;
}

function formatExpectedTime({ plan, budgetMs = Number.POSITIVE_INFINITY }: GatePreview): string {
  const faults = plan.sampling.flatMap((one) => one.faults);
  if (faults.some((one) => plan.pairs < samplesToHold(one)))
    return `the gate cannot pass with --trials below ${MIN_SAMPLES}`;
  const ms = expectedMs(plan);
  const short = ms > budgetMs ? '; --budget may be too short for that' : '';
  const until = plan.outOfSight?.length ? 'if no run shows a regression' : 'to a pass';
  return `expected time ${until}: about ${formatMinutes(ms)} on an idle host${short}`;
}

const lineOfDurability = (one: DurabilityChange): string =>
  `durability: ${shortLine(formatDurabilityChange(one), LONGEST)}`;

/** Usually shown to a user who gives a file with only the changed lines. */
const REPLACES_FILE_HINT =
  'most settings are no longer set: a candidate file replaces the whole file of the same name. Give the complete file, not only the changed lines.';

/** Whether one of the files existed before and has more lines removed than added. */
const shrinksExistingFile = (changes: readonly Change[]): boolean =>
  changes.some(({ patch }) => {
    const count = (sign: string) =>
      patch.split('\n').filter((line) => line.startsWith(sign) && !line.startsWith(sign.repeat(3)))
        .length;
    return !patch.startsWith('--- /dev/null') && count('-') > count('+');
  });

/**
 * Whether most changes are removed settings. One or two may be removed on purpose, and a misspelt
 * setting does not count as removed.
 */
function isMostlyDropped(
  settings: readonly ChangedSetting[],
  caveats: GatePreview['caveats'],
): boolean {
  const suggested = new Set(caveats.map((one) => one.meant));
  const dropped = settings.filter(
    ({ where, after, byDefault }) =>
      (after === undefined || byDefault === 'after') && !suggested.has(where.split(': ').at(-1)),
  );
  return dropped.length > 2 && dropped.length > settings.length / 2;
}

/** Formats a budget in whole minutes if possible, as it was probably typed. */
export const formatBudget = (ms: number): string =>
  ms % 60_000 === 0 ? `${ms / 60_000} min` : `${ms / 1_000} s`;

const namesIn = (what: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${what}: ${shortList(names)}`];

const NO_BASELINE =
  'These files seem to come from your deployment, but they are compared with bundled files that recover faster than most. Give your current files with --baseline to see the effect of the change alone.';

const LINES: Readonly<Record<string, 'green' | 'red' | 'cyan'>> = {
  '+': 'green',
  '-': 'red',
  '@': 'cyan',
};

const painted = (patch: string): string =>
  patch
    .split('\n')
    .map((line) => {
      const colour = LINES[line[0] ?? ''];
      return colour === undefined ? line : styleText(colour, line, { validateStream: false });
    })
    .join('\n');

const isChanged = (time: PredictedTime): boolean => {
  const { baseline, candidate } = time.of;
  const isUnknown = (one: typeof baseline) => 'why' in one && one.else === undefined;
  // If the fault ends before either arm detects it, the two predictions may be the same.
  const isSame = formatPrediction(baseline) === formatPrediction(candidate);
  return changedPhases(time).length > 0 || !isSame || isUnknown(baseline) || isUnknown(candidate);
};

/**
 * A table of the predictions that change or could not be made. The unchanged ones are counted in
 * one line.
 */
function predictionTable(predictions: readonly PredictedTime[], isBeyond: boolean): string {
  const moved = predictions.filter(isChanged);
  const same = predictions.length - moved.length;
  const rest = `${same} predicted recovery ${nounFor(same, 'time')}: the same for baseline and candidate`;
  if (moved.length === 0) {
    return predictions.length === 0
      ? 'predicted: no formula is known for these faults'
      : `${isBeyond ? 'not predicted' : 'not predicted, runs will measure it'}: no formula uses the changed settings; ${rest}`;
  }
  const rows = moved.map(predictionRow);
  const drawn = toConsole(
    table({ columns: PREDICTION_COLUMNS, rows, widths: [20, 18, 18, 18, 34] }),
  );
  return [drawn, ...(same > 0 ? [rest] : [])].join('\n');
}

export const PREDICTION_COLUMNS: readonly string[] = [
  'predicted',
  'subject',
  'baseline',
  'candidate',
  'caused by',
];

export function predictionRow(time: PredictedTime): Row {
  const [first, ...more] = changedPhases(time).map(formatChangedPhase);
  return row(
    time.scenario,
    `${time.workload}, fault ${time.faultIndex + 1}`,
    formatPrediction(time.of.baseline),
    formatPrediction(time.of.candidate),
    [first, more.map(note)],
  );
}
