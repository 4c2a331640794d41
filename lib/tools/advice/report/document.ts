import { relative } from 'node:path';
import { formatMs } from '../../../core/text/duration.ts';
import { plural } from '../../../core/text/wording.ts';
import { formatSubject } from '../../../judge/verdict/format-subject.ts';
import { toConsole } from '../../../report/document/console.ts';
import {
  brief,
  type Content,
  capitalized,
  code,
  detail,
  lead,
  list,
  paragraph,
  section,
  strong,
  type Text,
} from '../../../report/document/document.ts';
import { toHtml } from '../../../report/document/html.ts';
import type { Advice, SettingChange } from '../advise.ts';
import type { MeasuredOutage } from '../outages.ts';
import type { Saving } from '../savings.ts';
import type { WrittenAdvice } from '../write-advice.ts';

/** The input of every advice reporter. */
export interface AdviceReport {
  readonly run: string;
  readonly scenario: string;
  readonly outages: readonly MeasuredOutage[];
  /** Why the run that measured the outages is inconclusive. */
  readonly inconclusiveReason?: string | undefined;
  readonly advice: readonly WrittenAdvice[];
}

export const adviceConsole = (report: AdviceReport): string => toConsole(contentOf(report, '.'));

/** The advice as an HTML page in the run's folder. */
export const adviceHtml = (report: AdviceReport, folder: string): string =>
  toHtml({ title: `Advice for ${report.scenario}`, content: contentOf(report, folder) });

/** The predicted savings, and what the gate measured. Paths are relative to the folder `from`. */
function contentOf(report: AdviceReport, from: string): Content {
  const { run, scenario, inconclusiveReason, advice: all } = report;
  const rejected = all.filter(({ proven }) => proven?.holds === false);
  return [
    lead([brief(`${scenario}: `), adviceSummary(report)]),
    inconclusiveReason !== undefined &&
      paragraph(`This advice is based on an inconclusive run: ${inconclusiveReason}`),
    detail(paragraph(['Run ', { text: run, href: 'report.html' }])),
    keptAdvice(report).map((advice, index) => [
      brief(paragraph(`\n${index + 1}. ${formatChange(advice)}`)),
      section(formatChange(advice), changeContent(advice, from)),
    ]),
    rejected.map((advice) => [
      brief(paragraph(`\nrejected: ${formatChange(advice)}: ${advice.proven?.because}`)),
      detail(section(`Rejected: ${formatChange(advice)}`, changeContent(advice, from))),
    ]),
  ];
}

/** The console shows this many outages for each change. The page shows all. */
const SAVINGS = 3;

function changeContent(advice: WrittenAdvice, from: string): Content {
  const { savings, proven, risk, source, patch, folder } = advice;
  const fact = (label: string, text: Text): Content =>
    paragraph([
      brief(`   ${label}:`.padEnd(11)),
      detail([strong(`${capitalized(label)}:`), ' ']),
      text,
    ]);
  const page = proven && { text: 'gate report', href: relative(from, proven.page) };
  const saved = savings.map(formatSaving);
  return [
    list(
      saved.map((text, index) => (index < SAVINGS ? text : detail(text))),
      {
        title: 'Predicted savings',
        prefix: '   saves:  ',
      },
    ),
    proven === undefined
      ? detail(fact('tested', 'not yet. Use --prove to test it with the gate.'))
      : fact('tested', [proven.because, detail([' (', page, ')'])]),
    fact('risks', risk),
    fact('source', source),
    fact('files', relative(from, folder)),
    code(patch.split('\n'), { indent: 5 }),
  ];
}

const formatChange = ({ system, together, ...first }: Advice): string =>
  `${system}: ${formatSettingChange(first)}${together === undefined ? '' : `, with ${formatSettingChange(together)}`}`;

const formatSettingChange = ({ setting, from = 'its default', to }: SettingChange): string =>
  `${setting} from ${from} to ${to}`;

const formatSaving = ({ savesMs, ms, predicted, ...subject }: Saving): string =>
  `about ${formatMs(savesMs)} of ${formatMs(ms)} (${formatSubject(subject)}); predicted after the change: ${formatMs(predicted.minMs)} to ${formatMs(predicted.maxMs)}`;

/** The advice that the gate has confirmed, or has not tested. */
const keptAdvice = ({ advice }: AdviceReport): readonly WrittenAdvice[] =>
  advice.filter(({ proven }) => proven?.holds !== false);

/** A one-sentence summary. */
export function adviceSummary(report: AdviceReport): string {
  const { length } = keptAdvice(report);
  const changes = plural(length, 'change');
  if (report.outages.length === 0) return 'There is no advice, because no outage was measured.';
  if (report.advice.length === 0) {
    return 'None of the settings that Blackstart knows would shorten these outages. It knows only the settings of its built-in systems (see docs/guides/advise.md).';
  }
  if (length === 0) return 'The gate did not confirm any change as faster and free of data loss.';
  return report.advice.some(({ proven }) => proven !== undefined)
    ? `The gate confirmed ${changes} as faster, with no data loss.`
    : `${changes} should shorten the outages. This is predicted from the configuration files; use --prove to test it.`;
}
