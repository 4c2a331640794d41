import type { Progress } from '../../core/async/progress.ts';
import type { Arm } from '../diff/arms.ts';
import { scenarioMs, usualPairs } from '../plan/expected-time.ts';
import type { GatePlan, PlannedFault } from '../plan/plan.ts';
import type { GateEvents } from '../run/run-gate.ts';
import type { Comparison } from '../verdict/comparison.ts';
import type { GateJudgement } from '../verdict/judgement.ts';
import type { Sample } from '../verdict/outcome.ts';
import { formatComparison, formatFigure, formatMinutes, isWorthARow } from './format.ts';
import { formatTimeDifference } from './format-difference.ts';

/** Where a running gate shows its progress. */
export interface Display {
  readonly progress: Progress;
  /** Prints a line that must stay visible. Defaults to `progress`. */
  readonly warn?: (words: string) => void;
  /** Lines that a terminal keeps up to date below the progress. */
  readonly board?: (lines: readonly string[]) => void;
}

const BAR_WIDTH = 20;

/** A progress bar, and each difference with its interval so far. A log gets one line for each pair of samples. */
export function showProgress(plan: GatePlan, display: Display): GateEvents {
  const { progress, warn = progress, board } = display;
  const samples: Sample[] = [];
  const doing = new Map<Arm, string>();
  let judgement: GateJudgement | undefined;
  let line = '';
  const draw = (): void =>
    progress(line, [...doing].map(([arm, activity]) => `${arm}: ${activity}`).join('; '));
  const say = (words: string): void => {
    line = `${barOf(plan, samples, judgement)}  ${words}`;
    board?.((judgement?.comparisons ?? []).filter(isWorthARow).map(rowOf));
    draw();
  };
  return {
    onPair: ({ scenario, pair }) => say(`${scenario.name}: forming clusters, pair ${pair + 1}`),
    onActivity: (arm, activity) => {
      doing.set(arm, activity);
      draw();
    },
    onSample: (sample, soFar) => {
      const isFault = (one: Pick<Sample, 'scenario'>, index: number | undefined): boolean =>
        one.scenario === sample.scenario && index === sample.fault;
      const isPaired = samples.some((one) => isFault(one, one.fault) && one.pair === sample.pair);
      const isAlone = doing.size < 2;
      samples.push(sample);
      judgement = soFar;
      if (!isPaired && !isAlone) return;
      const own = soFar.comparisons.filter((one) => isFault(one, one.fault?.index));
      const shown = own.filter(isWorthARow);
      const figures = (shown.length > 0 ? shown : own.slice(0, 1)).map(differenceOf).join('; ');
      const about = `${own[0]?.fault?.name ?? sample.scenario}, sample ${sample.pair + 1}`;
      say(
        isPaired
          ? `${about}: ${figures}`
          : `${about} of the ${sample.arm}${sample.isReused ? ' (reused)' : ''}`,
      );
    },
    onTrial: (trial, soFar) => {
      samples.push(...trial.samples);
      judgement = soFar;
      doing.delete(trial.arm);
      say(`${trial.scenario}, ${trial.arm}: ${trial.verdict}: ${trial.because}`);
    },
    onInTurn: (scenario) =>
      warn(
        `${scenario}: this host cannot run two clusters at once, so baseline and candidate run one after the other, which takes twice as long`,
      ),
  };
}

const differenceOf = (one: Comparison): string =>
  `${formatFigure(one)} ${formatTimeDifference(one)}`;

const rowOf = (one: Comparison): string =>
  `${formatComparison(one).padEnd(15)}${one.fault?.name ?? one.scenario}: ${differenceOf(one)}`;

/**
 * `[########------------] about 4 min left`. An undecided fault is expected to need at least one
 * more pair.
 */
function barOf(
  plan: GatePlan,
  samples: readonly Sample[],
  judgement: GateJudgement | undefined,
): string {
  let [allMs, leftMs] = [0, 0];
  for (const scenario of plan.sampling) {
    const takenOf = ({ index }: PlannedFault): number => {
      const own = samples.filter((one) => one.scenario === scenario.name && one.fault === index);
      return new Set(own.map(({ arm, pair }) => `${arm} ${pair}`)).size / 2;
    };
    const leftOf = (fault: PlannedFault): number => {
      const isOpen = judgement?.needs.some(
        (need) => need.scenario === scenario.name && (need.fault ?? fault.index) === fault.index,
      );
      return isOpen === false ? 0 : Math.max(1, usualPairs(fault) - takenOf(fault));
    };
    allMs += scenarioMs(scenario, (fault) => takenOf(fault) + leftOf(fault));
    if (scenario.faults.some((fault) => leftOf(fault) > 0)) leftMs += scenarioMs(scenario, leftOf);
  }
  const done = Math.round(BAR_WIDTH * (1 - leftMs / Math.max(1, allMs)));
  const left = leftMs === 0 ? 'ending' : `about ${formatMinutes(leftMs)} left`;
  return `[${'#'.repeat(done).padEnd(BAR_WIDTH, '-')}] ${left}`;
}
