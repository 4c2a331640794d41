import type { Span } from '../../judge/statistics/sample.ts';
import type { TrialFinding } from '../../judge/statistics/trial-findings.ts';
import type { Subject } from '../../judge/verdict/measure.ts';
import type { Arm } from '../diff/arms.ts';
import type { Margin } from '../plan/margin.ts';
import type { PlannedFault, PlannedScenario } from '../plan/plan.ts';
import { changesDurability, type GateRun } from './gate-run.ts';
import { aboutFault, type Outcome, type Sample } from './outcome.ts';

/**
 * Outcomes that are compared with each other: the runs of a scenario, or the samples of one of its
 * faults.
 */
export type Group = { readonly scenario: string; readonly planned: PlannedScenario } & (
  | { readonly fault: undefined; readonly outcomes: readonly GateRun[] }
  | { readonly fault: PlannedFault; readonly outcomes: readonly Sample[] }
);

/** The samples of each fault, and then the runs. */
export function groupsOf(
  planned: PlannedScenario,
  runs: readonly GateRun[],
  live: readonly Sample[],
): readonly Group[] {
  const { name: scenario, faults } = planned;
  const own = runs
    .filter((run) => run.scenario === scenario)
    .toSorted((one, other) => one.pair - other.pair);
  const samples = [...own.flatMap((run) => run.samples), ...live]
    .filter((sample) => sample.scenario === scenario)
    .toSorted((one, other) => one.pair - other.pair);
  return [
    ...faults.map((fault) => ({
      scenario,
      planned,
      fault,
      outcomes: samples.filter((sample) => sample.fault === fault.index),
    })),
    { scenario, planned, fault: undefined, outcomes: own },
  ];
}

/**
 * A soak test repeats its fault on each cluster. Its times are compared as those of one fault,
 * which is the first.
 */
export const withSoaksPooled = (groups: readonly Group[]): readonly Group[] =>
  groups.flatMap((group): readonly Group[] => {
    if (!group.fault?.isSoak) return [group];
    const { scenario, fault } = group;
    const same = groups.flatMap((one) =>
      one.scenario === scenario && one.fault && one.fault.name === fault.name ? [one.outcomes] : [],
    );
    if (same[0] !== group.outcomes) return [];
    const outcomes = same.flatMap((samples, position) =>
      samples.map((sample) => ({
        ...sample,
        ...aboutFault(sample, fault.index),
        fault: fault.index,
        pair: sample.pair * same.length + position,
        isFirst: position === 0,
      })),
    );
    return [{ ...group, outcomes: outcomes.toSorted((one, other) => one.pair - other.pair) }];
  });

/** Whether one sample of each fault is enough, unless it raises a suspicion. */
export const isScreened = ({ fault, planned }: Group): boolean =>
  (fault ? [fault] : planned.faults).every((one) => one.isScreened) && planned.faults.length > 0;

/** The margin of a group. The wider margin for losses applies only in a screening of the same durability. */
export const marginFor = (
  group: Group,
  { ofLoss, ...plain }: Margin,
  runs: readonly GateRun[],
): Margin =>
  isScreened(group) && ofLoss !== undefined && !changesDurability(runs)
    ? { ...plain, ofLoss }
    : plain;

export const ofArm = <T extends Pick<Outcome, 'arm'>>(
  outcomes: readonly T[],
  arm: Arm,
): readonly T[] => outcomes.filter((outcome) => outcome.arm === arm);

/** The outcomes for which the other arm has an outcome of the same pair. */
export const paired = <T extends Outcome>(outcomes: readonly T[]): readonly T[] =>
  outcomes.filter(({ arm, pair }) => outcomes.some((one) => one.pair === pair && one.arm !== arm));

const PARTS = {
  first: 'first time on a cluster',
  later: 'repeated on a cluster',
  longer: 'longer kind of recovery',
} as const;

/** `galera-gate, kill on role primary`. */
export const nameOf = ({
  scenario,
  fault,
  part,
}: Pick<Series, 'scenario' | 'fault' | 'part'>): string =>
  [scenario, fault?.name ?? [], part === undefined ? [] : PARTS[part]].flat().join(', ');

/** The finished runs that these outcomes are from. */
export const runsOf = (
  outcomes: readonly (GateRun | Sample)[],
  runs: readonly GateRun[],
): readonly GateRun[] =>
  runs.filter((run) =>
    outcomes.some(
      (one) =>
        one.scenario === run.scenario &&
        one.arm === run.arm &&
        ('run' in one ? one.run : one.pair) === run.pair,
    ),
  );

/** One figure of one fault or scenario, under both arms. */
export interface Series {
  readonly scenario: string;
  /** Undefined for a figure of whole runs. */
  readonly fault?: PlannedFault | undefined;
  readonly measure: TrialFinding['measure'];
  readonly subject: Subject;
  /** Whether the scenario has an assertion about it; only then must it be shown to be no worse. */
  readonly hasAssertion: boolean;
  /** The lowest limit of those assertions. */
  readonly limit?: number | undefined;
  /** Which samples these are, if a sample depends on the one before, or the times are of two kinds. */
  readonly part?: keyof typeof PARTS;
  /** In the order of the pairs. */
  readonly of: Readonly<Record<Arm, readonly Value[]>>;
}

export interface Value extends TrialFinding {
  readonly pair: number;
  /** Whether its cluster had not had this fault before. */
  readonly isFirst: boolean;
}

export const spansOf = (values: readonly Value[]): readonly Span[] =>
  values.flatMap(({ span }) => span ?? []);
