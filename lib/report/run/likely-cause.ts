import { formatMs } from '../../core/text/duration.ts';
import { shortList } from '../../core/text/wording.ts';
import type { History } from '../../history/events.ts';
import { finalRestartProblems } from '../../history/harness-log.ts';
import {
  type DownNode,
  downNodesIn,
  howDown,
  nameOf,
  whyLeftDown,
} from '../../judge/verdict/down-nodes.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { unhealthyPartsIn } from '../../judge/verdict/unhealthy.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import { entryName } from '../../model/scenario/step.ts';
import { isStatedIn, type ScreenItem } from '../console/screen.ts';
import { clientErrorLines, differingErrors } from '../facts/client-errors.ts';
import { failureOf, sinceFault } from '../facts/failure.ts';
import { ignoredSettings } from '../facts/ignored-settings.ts';
import { keySettingLines } from '../facts/key-settings.ts';
import { mainCause, slowOutages } from '../facts/phases.ts';
import { stateChangesOf } from '../facts/state-changes.ts';
import { likelyCauseLines } from '../logs/likely-cause.ts';
import { failedOutput } from '../text/steps.ts';
import { circumstancesOf, stateLine } from './circumstances.ts';

const OUTPUT_LINES = 3;

/**
 * What may explain a run that did not pass, except what its verdict says. Each source has a rank for its first
 * statement, its second and so on, so that a screen shows the best of each before more of one.
 */
export function likelyCauseOf(report: Report): readonly ScreenItem[] {
  const { history, verdict } = report;
  const items = (label: string, ranks: readonly number[], texts: readonly string[]) =>
    [...new Set(texts)]
      .filter((text) => label === 'state' || !isStatedIn(verdict.because, text))
      .slice(0, ranks.length)
      .map((text, index): ScreenItem => ({ label, text, rank: ranks[index] ?? 0 }));
  const down = downNodesIn(
    history,
    (node) => !isExcepted(nameOf(node), history.header.mayStayUnhealthy),
  );
  const errors = clientErrorLines(report);
  const output = failedOutput(history).filter((line) => /\p{L}/u.test(line));
  const logs = likelyCauseLines(report);
  const { setup, warnings, settings } = circumstancesOf(report);
  const states = (isDetail: boolean): readonly string[] =>
    stateChangesOf(report).flatMap((one) =>
      one.isDetail === isDetail ? stateLine(one, report) : [],
    );
  const evidence = [
    ...items('output', [1, 1, 1], output.slice(-OUTPUT_LINES)),
    ...items('down', [0, 3, 5], downTexts(down)),
    ...items('loss', [1], lossTexts(report)),
    ...items('timing', [1, 5], timingTexts(report)),
    ...items('state', [1, 2, 5], states(false)),
    ...items('client', [0, 4], differingErrors(report).causes),
    ...items('log', [1, 2, 3], [...logs, ...lastWords(down, logs)]),
    ...items('state', [6, 7], states(true)),
    ...items(
      'health',
      [4, 6],
      [...unhealthyTexts(history, errors), ...finalRestartProblems(history)],
    ),
  ];
  return [
    ...(evidence.length === 0 && failureOf(report) !== undefined ? [NOTHING] : evidence),
    ...items('config', [2, 4, 6], [...ignoredSettings(history), ...settings]),
    ...items('config', [2, 5], keySettingLines(report)).map((item) => ({ ...item, rows: 3 })),
    ...items('setup', [3, 5], setup),
    ...items('setup', [2], warnings).map((item) => ({ ...item, rows: 3 })),
  ];
}

const NOTHING: ScreenItem = {
  label: 'none',
  text: 'nothing stands out in the logs, the polled states or the errors of the clients',
  rank: 0,
};

/** The longest phase of each slow outage, unless something else has affected it. */
export const timingTexts = (report: Report): readonly string[] =>
  slowOutages(report)
    .filter(({ interference }) => interference === undefined)
    .map((one) => `${one.subject.workload}: ${mainCause(one)}`);

function lossTexts(report: Report): readonly string[] {
  const { loss, from = 0 } = failureOf(report)?.periods.outages.find((one) => one.loss) ?? {};
  if (loss === undefined || loss.machines.length === 0) return [];
  const kept = loss.isKept ? ', and kept them' : '';
  const who = shortList(loss.machines, 3);
  if (loss.step !== undefined) {
    const { fault, index } = loss.step.injection;
    return [
      `the lost writes begin with ${entryName(fault, index)}, before the fault: ${who} acknowledged them from ${sinceFault(loss.from, report)} until ${sinceFault(loss.to, report)}${kept}`,
    ];
  }
  const lengthMs = Math.max(from, loss.to) - loss.from;
  const when =
    loss.to <= from + IN_FLIGHT_MS
      ? `${lengthMs < 1 ? 'just' : `in the ${formatMs(lengthMs)}`} before the fault took effect`
      : `from ${loss.from < from ? 'before the fault' : sinceFault(loss.from, report)} until ${sinceFault(loss.to, report)}`;
  return [`${who} acknowledged the lost writes ${when}${kept}`];
}

/** A fault takes effect a little after its injection has begun. */
const IN_FLIGHT_MS = 500;

/** Nodes that are down in the same way share a line. */
const downTexts = (nodes: readonly DownNode[]): readonly string[] =>
  [
    ...Map.groupBy(
      nodes,
      (node) =>
        `${node.after === 'restart' ? 'after the final restart, ' : ''}${howDown(node)}${whyLeftDown(node)}`,
    ),
  ].map(([how, same]) => `${shortList(same.map(nameOf), 3)}: ${how}`);

/** The last line of the first process that exited by itself, unless one of its lines is shown anyway. */
const lastWords = (nodes: readonly DownNode[], logs: readonly string[]): readonly string[] =>
  nodes
    .filter(({ state, notRestarted }) => state === 'exited' && notRestarted === undefined)
    .slice(0, 1)
    .filter(({ machine }) => !logs.some((line) => line.includes(machine)))
    .flatMap((node) =>
      node.lastLines.slice(-1).map((line) => `${nameOf(node)}, last line: ${line}`),
    );

/** The verdict names a lack of redundancy, and the clients' errors have their own line. */
const unhealthyTexts = (history: History, errors: readonly string[]): readonly string[] =>
  unhealthyPartsIn(history)
    .filter(({ name, isAllowed }) => !isAllowed && !name.endsWith('/redundancy'))
    .filter(({ name }) => errors.length === 0 || !name.endsWith('/clients'))
    .map(({ name, problem }) => `${name}: ${problem}`);
