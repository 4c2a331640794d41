import { shortLine } from '../../core/text/short-line.ts';
import { plural, shortList } from '../../core/text/wording.ts';
import {
  apartFromRates,
  judgeTrialResults,
  type TrialResult,
  trialResultOf,
} from '../../judge/statistics/judge-trials.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { VerdictKind } from '../../judge/verdict/verdict.ts';
import { type Content, type List, list, mark, verdictLine } from '../document/document.ts';
import { damageNote } from '../text/format.ts';
import { describeWaiver } from '../text/waivers.ts';

/** What the end of several runs says about one. It is plain data, so that a shard can store it. */
export interface EndedRun extends TrialResult {
  readonly because: string;
  /** The waivers that it needed. */
  readonly waived?: readonly string[];
  /** Set if it has failed only on measures on which its built-in scenario must fail. */
  readonly isExpected?: true;
}

export function endedRunOf(report: Report, expectedToFail: readonly string[] = []): EndedRun {
  const { kind, because, judgements, waivers = [] } = report.verdict;
  const waived = waivers.filter(({ isNeeded }) => isNeeded).map(describeWaiver);
  const failed = judgements.filter(({ verdict }) => verdict === 'fail');
  const isExpected =
    kind === 'fail' &&
    failed.length > 0 &&
    failed.every(({ measure }) => expectedToFail.includes(measure.name));
  return {
    ...trialResultOf(report),
    because,
    ...(waived.length > 0 && { waived }),
    ...(isExpected && { isExpected }),
  };
}

/** The list of the scenarios, and then the verdict of all. */
export function ending(runs: readonly EndedRun[]): Content {
  const scenarios = scenariosOf(runs);
  const groups = [...Map.groupBy(scenarios, ({ state }) => state)].reverse();
  const counts = groups.map(([state, same]) => {
    const names = same.map(({ name }) => name);
    const which = state === 'pass' || state === 'known' ? '' : ` (${shortList(names, NAMED)})`;
    return `${same.length} ${WORDS[state]}${which}`;
  });
  const { kind } = judgeTrialResults(runs);
  return [
    scenarioList(runs),
    verdictLine(kind, `of ${plural(scenarios.length, 'scenario')}, ${counts.join(', ')}`),
  ];
}

/** The list above the last line has all names. */
const NAMED = 3;

type State = VerdictKind | 'known';

/** In the order of the list. What needs attention comes last, so that a long list does not push it off the screen. */
const WORDS: Readonly<Record<State, string>> = {
  pass: 'passed',
  known: 'had a known failure',
  skipped: 'did not run on this host',
  unknown: 'had no clear result',
  fail: 'failed',
  error: 'ended in an error',
};

/** One line for each scenario, with the reason unless it simply passed. */
export function scenarioList(runs: readonly EndedRun[]): List {
  const lines = scenariosOf(runs).map(({ name, kind, state, why }) => [
    mark(kind, state.padEnd('unknown'.length)),
    `  ${name}${why === '' ? '' : `: ${shortLine(why, REASON_LENGTH)}`}`,
  ]);
  return list(lines);
}

const REASON_LENGTH = 200;

interface EndedScenario {
  readonly name: string;
  readonly kind: VerdictKind;
  readonly state: State;
  readonly why: string;
}

function scenariosOf(runs: readonly EndedRun[]): readonly EndedScenario[] {
  const order = Object.keys(WORDS);
  return [...Map.groupBy(runs, ({ scenario }) => scenario)]
    .map(([name, own]) => ({ name, ...resultOf(own) }))
    .toSorted((one, other) => order.indexOf(one.state) - order.indexOf(other.state));
}

function resultOf(runs: readonly EndedRun[]): Omit<EndedScenario, 'name'> {
  const { kind, rates } = judgeTrialResults(runs);
  const ofRates = rates.filter((rate) => rate.kind === kind).map(({ because }) => because);
  if (kind === 'pass') {
    const waived = [...new Set(runs.flatMap((run) => run.waived ?? []))];
    const why = waived.length === 0 ? damageNote(runs).slice(2, -1) : `waived ${waived.join('; ')}`;
    return { kind, state: waived.length === 0 ? kind : 'known', why };
  }
  const deciding = runs.filter((run) => apartFromRates(run) === kind);
  const unexpected = deciding.find(({ isExpected }) => !isExpected);
  const broken = runs.find(({ verdict }) => kind === 'fail' && verdict === 'error');
  const isKnown = unexpected === undefined && broken === undefined && ofRates.length === 0;
  const share = runs.length > 1 ? `${deciding.length} of ${runs.length} trials, such as: ` : '';
  const example = unexpected ?? deciding[0];
  const reasons = [...(example === undefined ? [] : [`${share}${example.because}`]), ...ofRates];
  if (broken !== undefined) reasons.push(`a trial had an error: ${broken.because}`);
  const why = `${isKnown ? 'expected to fail: ' : ''}${reasons.join('; ')}`;
  return { kind, state: isKnown ? 'known' : kind, why };
}
