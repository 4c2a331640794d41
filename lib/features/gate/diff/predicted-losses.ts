import { tryCollecting } from '../../../core/errors/collect-problems.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { namesSetting } from './accept.ts';
import type { Arms } from './arms.ts';
import { type DurabilityChange, durabilityChangesIn, mayLoseMore } from './durability-changes.ts';
import { isOverriddenBy } from './exercised.ts';
import { areUntestable } from './untestable-settings.ts';
import type { WrittenPair } from './user-files.ts';

/**
 * Marks each loss that the user's own files predict and that no run tests. It is `not judged`, and
 * has its next step, so `--accept` does not apply to it.
 */
export function withPredictedLosses(
  differences: readonly Difference[],
  { before, after }: WrittenPair,
  arms: readonly Arms[],
): readonly Difference[] {
  const losses = lossesIn({ baseline: before.files, candidate: after.files });
  if (losses.length === 0) return differences;
  const tested = arms
    .filter(({ settings }) => !areUntestable(settings))
    .flatMap(({ files, scenario }) =>
      lossesIn(files).filter(({ knob }) => !isOverriddenBy(scenario, knob)),
    );
  const isTested = (loss: DurabilityChange): boolean =>
    tested.some(({ system, knob }) => system === loss.system && knob === loss.knob);
  const untested = losses.filter((loss) => !isTested(loss));
  const isAbout = ({ setting }: Difference, { knob }: DurabilityChange): boolean =>
    namesSetting(knob, setting);
  return [
    ...differences.map((one) => {
      const loss = untested.find((other) => isAbout(one, other));
      return loss === undefined ? one : { ...one, ...judged(loss, whyNotTested(one)) };
    }),
    // Another setting has changed what this one can lose.
    ...untested
      .filter((loss) => !differences.some((one) => isAbout(one, loss)))
      .map((loss) => ({
        file: loss.system,
        setting: loss.knob,
        change: `${loss.before.value} -> ${loss.after.value}`,
        ...judged(loss, NOT_TESTED),
      })),
  ];
}

const NOT_TESTED = 'no run tests its effect';

const whyNotTested = ({ status, reason }: Difference): string =>
  status === 'not judged' ? reason : NOT_TESTED;

/** Files that cannot be read for a prediction are reported by the other checks. */
function lossesIn(files: Arms['files']): readonly DurabilityChange[] {
  const changes = tryCollecting(() => durabilityChangesIn(files));
  return 'value' in changes ? changes.value.filter(mayLoseMore) : [];
}

const judged = (
  { after }: DurabilityChange,
  reason: string,
): Pick<Difference, 'status' | 'reason' | 'next'> => ({
  status: 'not judged',
  reason: `${reason}; it may lose ${after.loses}`,
  next: 'undo it, or choose a scenario that tests it; --accept does not apply to a predicted loss',
});
