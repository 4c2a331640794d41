import type { Assertion, Rate } from '../core/history/history.ts';
import { formatSubject } from '../core/verdict/format-subject.ts';
import type { Report } from '../core/verdict/report.ts';
import { type Verdict, type VerdictKind, worst } from '../core/verdict/verdict.ts';
import { judgeRate, type RateVerdict } from './judge-rate.ts';

/** The combined verdict of several runs. */
export interface TrialsVerdict {
  readonly kind: VerdictKind;
  /** One verdict for each assertion with a rate, per scenario and configuration. */
  readonly rates: readonly RateVerdict[];
}

type Run = Pick<Report, 'history' | 'verdict'>;

/**
 * Returns the worst of the runs' own verdicts and the verdicts on their rate assertions. A run that
 * is passed twice counts once.
 */
export function judgeTrials(reports: readonly Run[]): TrialsVerdict {
  const runs = new Map(reports.map((run) => [run.history.header.run, run])).values();
  const rates = [...Map.groupBy(runs, setUpOf).values()].flatMap(ratesIn);
  return {
    kind: worst([
      ...reports.map(({ verdict }) => apartFromRates(verdict)),
      ...rates.map(({ kind }) => kind),
    ]),
    rates,
  };
}

function setUpOf({ history: { header } }: Run): string {
  const { scenario, topology, workloads, setup, schedule, configuration } = header;
  return JSON.stringify([scenario, topology, workloads, setup, schedule, configuration]);
}

/**
 * An inconclusive trial already counts against each rate, so it does not also make the combined
 * verdict unknown.
 */
function apartFromRates({ kind, judgements }: Verdict): VerdictKind {
  const plain = judgements.filter(({ asTrial }) => asTrial === undefined);
  if (kind !== 'unknown' || plain.length === judgements.length) return kind;
  return worst(['pass', ...plain.map(({ verdict }) => verdict)]);
}

function ratesIn(runs: readonly Run[]): readonly RateVerdict[] {
  const all = runs.flatMap(({ verdict }) =>
    verdict.judgements.map(({ expectation }) => expectation),
  );
  return [...new Map(all.map((one) => [JSON.stringify(one), one]))].flatMap(([key, assertion]) =>
    assertion.rate === undefined
      ? []
      : judgeRateAssertion(runs, key, { ...assertion, rate: assertion.rate }),
  );
}

function judgeRateAssertion(
  runs: readonly Run[],
  key: string,
  { measure, rate, blow, workload, system }: Assertion & { rate: Rate },
): RateVerdict {
  const trials = runs.map(({ verdict }) =>
    worst(
      verdict.judgements.flatMap((one) =>
        JSON.stringify(one.expectation) === key ? (one.asTrial ?? []) : [],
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
    runs[0]?.history.header.scenario,
    measure,
    workload,
    system,
    blow === undefined ? undefined : formatSubject({ blow }),
  ];
  return { ...found, because: `${about.filter(Boolean).join(', ')}: ${found.because}` };
}
