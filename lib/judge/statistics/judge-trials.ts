import type { Assertion, Rate } from '../../core/history/format/assertion.ts';
import { formatSubject } from '../../core/verdict/format-subject.ts';
import type { Report } from '../../core/verdict/report.ts';
import { type VerdictKind, worst } from '../../core/verdict/verdict.ts';
import { judgeRate, type RateVerdict } from './judge-rate.ts';
import { type TrialResult, trialResultOf } from './trial-result.ts';

/** The combined verdict of several runs. */
export interface TrialsVerdict {
  readonly kind: VerdictKind;
  /** One verdict for each assertion with a rate, per scenario and configuration. */
  readonly rates: readonly RateVerdict[];
}

/**
 * Returns the worst of the runs' own verdicts and the verdicts on their rate assertions. A run that
 * is passed twice counts once.
 */
export const judgeTrials = (
  reports: readonly Pick<Report, 'history' | 'verdict'>[],
): TrialsVerdict => judgeTrialResults(reports.map(trialResultOf));

/** As `judgeTrials`, for runs whose histories are not at hand. */
export function judgeTrialResults(results: readonly TrialResult[]): TrialsVerdict {
  const runs = new Map(results.map((one) => [one.run, one])).values();
  const rates = [...Map.groupBy(runs, ({ setUp }) => setUp).values()].flatMap(ratesIn);
  return { kind: worst([...results.map(apartFromRates), ...rates.map(({ kind }) => kind)]), rates };
}

/**
 * An inconclusive trial already counts against each rate, so it does not also make the combined
 * verdict unknown.
 */
export function apartFromRates({ verdict: kind, judgements }: TrialResult): VerdictKind {
  const plain = judgements.filter(({ asTrial }) => asTrial === undefined);
  if (kind !== 'unknown' || plain.length === judgements.length) return kind;
  return worst(['pass', ...plain.map(({ verdict }) => verdict)]);
}

function ratesIn(runs: readonly TrialResult[]): readonly RateVerdict[] {
  const all = runs.flatMap(({ judgements }) => judgements.map(({ assertion }) => assertion));
  return [...new Map(all.map((one) => [JSON.stringify(one), one]))].flatMap(([key, assertion]) =>
    assertion.rate === undefined
      ? []
      : judgeRateAssertion(runs, key, { ...assertion, rate: assertion.rate }),
  );
}

function judgeRateAssertion(
  runs: readonly TrialResult[],
  key: string,
  { measure, rate, blow: faultIndex, workload, system }: Assertion & { rate: Rate },
): RateVerdict {
  const trials = runs.map(({ judgements }) =>
    worst(
      judgements.flatMap((one) =>
        JSON.stringify(one.assertion) === key ? (one.asTrial ?? []) : [],
      ),
    ),
  );
  const count = (kind: VerdictKind) => trials.filter((one) => one === kind).length;
  const found = judgeRate(rate, {
    held: count('pass'),
    violated: count('fail'),
    unknown: count('unknown'),
  });
  const about = [
    runs[0]?.scenario,
    measure,
    workload,
    system,
    faultIndex === undefined ? undefined : formatSubject({ faultIndex }),
  ];
  return { ...found, because: `${about.filter(Boolean).join(', ')}: ${found.because}` };
}
