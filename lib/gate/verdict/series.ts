import { formatSubject } from '../../core/format-subject.ts';
import type { TrialFinding } from '../../statistics/trial-findings.ts';
import type { Arm } from '../arms.ts';
import { comparedTimes, type GateTrial } from '../run/trial.ts';
import type { Series } from './comparison.ts';
import type { Violation } from './violations.ts';

/** What the baseline breaks as well, where no recovery time says it already: what counts then is by how much. */
export const brokenByBoth = (
  trials: readonly GateTrial[],
  scenario: string,
  faults: readonly Violation[],
): readonly Series[] =>
  seriesOf(trials, scenario).filter(
    (one) => faults.some(({ claim }) => nameOf(claim) === nameOf(one)) && !isTime(one),
  );

/** Every recovery time of one scenario that its runs have, with what each pair found. */
export const timesOf = (trials: readonly GateTrial[], scenario: string): readonly Series[] =>
  seriesOf(trials, scenario).filter(isTime);

/** What else a blow costs is compared where it is claimed: it is made of the same outages. */
const isTime = ({ measure: { name }, isClaimed }: Series): boolean =>
  name === 'longest-outage' ? isClaimed : comparedTimes.includes(name);

/**
 * What must not happen at all, where it was looked for and no expectation says so already: one violation
 * of that is enough. How far back a loss goes is no second loss.
 */
export const countsOf = (trials: readonly GateTrial[], scenario: string): readonly Series[] =>
  seriesOf(trials, scenario).filter(
    ({ measure: { kind, name }, isClaimed }) => kind === 'safety' && name !== 'rpo' && !isClaimed,
  );

function seriesOf(trials: readonly GateTrial[], scenario: string): readonly Series[] {
  const own = trials.filter((trial) => trial.scenario === scenario);
  const found = own.flatMap(({ findings }) => findings);
  const claimed = new Set(own.flatMap(({ claims }) => claims).map(nameOf));
  // A gate that was sure after half of a pair has no other run of it.
  const runsOf = (arm: Arm) =>
    Math.max(0, ...own.filter((trial) => trial.arm === arm).map(({ pair }) => pair + 1));
  const distinct = new Map(found.map((one) => [nameOf(one), one]));
  return [...distinct].map(([name, { measure, subject }]) => {
    const of = (arm: Arm) =>
      Array.from({ length: runsOf(arm) }, (_, pair) =>
        own
          .find((trial) => trial.arm === arm && trial.pair === pair)
          ?.findings.find((one) => nameOf(one) === name),
      );
    return {
      ...{ scenario, measure, subject },
      isClaimed: claimed.has(name),
      of: { baseline: of('baseline'), candidate: of('candidate') },
    };
  });
}

const nameOf = ({ measure, subject }: Pick<TrialFinding, 'measure' | 'subject'>): string =>
  `${measure.name} ${formatSubject(subject)}`;
