import { DISKLESS_SBD } from '../../../core/cluster/fencing/cluster-manager.ts';
import type { Measure } from '../../../core/verdict/measure.ts';
import type { Verdict } from '../../../core/verdict/verdict.ts';
import { ofArm } from './groups.ts';
import type { GateJudgement } from './judgement.ts';
import { filterResults, type Outcome, type Sample } from './outcome.ts';
import type { GateTrial } from './trial.ts';

interface Runs {
  readonly trials: readonly GateTrial[];
  readonly live: readonly Sample[];
}

/**
 * A candidate whose run lacks something, such as a fence device, fails only by results which that cannot explain.
 * Otherwise such a failure is unknown, and more samples would not change that.
 */
export function allowingRunGaps(
  { trials, live }: Runs,
  judge: (runs: Runs) => GateJudgement,
): GateJudgement {
  const whole = judge({ trials, live });
  const all = [...trials, ...trials.flatMap(({ samples }) => samples), ...live];
  const affected = ofArm(all, 'candidate').filter(
    (one) => one.runGap !== undefined && (whole.kind === 'fail' || wasDown(one)),
  );
  const [first] = affected;
  if (first === undefined) return whole;
  const ofSample = (one: Sample): Sample => unexplained(one, { notRecovered: undefined });
  const rest = judge({
    live: live.map(ofSample),
    trials: trials.map((one) => ({
      ...unexplained(one, { unrecovered: undefined, health: undefined }),
      samples: one.samples.map(ofSample),
    })),
  });
  if (rest.kind === 'fail' || rest.kind === 'error') return rest;
  const seen =
    whole.kind === 'fail'
      ? whole.because
      : `${first.scenario}: the candidate did not stay within its limits`;
  return {
    ...rest,
    kind: 'unknown',
    because: `${seen}, but ${first.runGap}`,
    next: 'Remove that cause in both versions.',
    isSure: false,
    // A suspected loss is still followed up.
    needs: rest.needs.filter(
      ({ isUrgent, scenario }) => isUrgent || !affected.some((one) => one.scenario === scenario),
    ),
  };
}

const wasDown = (one: GateTrial | Sample): boolean =>
  ('samples' in one ? one.unrecovered : one.notRecovered) !== undefined ||
  one.assertions.some((assertion) => isExcusedBy(one.runGap, assertion));

const unexplained = <One extends Outcome>(one: One, changes: Partial<One>): One =>
  one.arm === 'candidate' && one.runGap !== undefined
    ? {
        ...one,
        ...filterResults(one, ({ measure }) => !mayExplain(one.runGap, measure)),
        ...changes,
      }
    : one;

/** What a run lacks and a real deployment has: a fence device, room for the load, or an endpoint. */
export const runGapIn = ({ gaps }: Verdict): string | undefined =>
  gaps.find(({ code }) => code === 'cannot-fence' || code === 'run-limit')?.because;

export const confinementIn = ({ gaps }: Verdict): string | undefined =>
  gaps.find(({ code }) => code === 'confined')?.because;

const mayExplain = (runGap: string | undefined, { kind }: Pick<Measure, 'kind'>): boolean =>
  runGap !== undefined && (kind === 'timing' || runGap.startsWith(DISKLESS_SBD));

const isExcusedBy = (
  runGap: string | undefined,
  { because }: { readonly because: string },
): boolean => runGap !== undefined && because.endsWith(runGap);
