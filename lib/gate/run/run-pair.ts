import { allEnded } from '../../core/all-ended.ts';
import type { GateTrial, TrialKey } from './trial.ts';

/**
 * Runs one scenario under one arm, whatever that takes. `tellRoom` is called where its cluster stands, and this host
 * has room for another one like it.
 */
export type RunTrial = (key: TrialKey, tellRoom: () => void) => Promise<GateTrial>;

/** Runs both arms of a pair, and gives their runs: each as it ends, or both together where they ran side by side. */
export type RunPair = (keys: readonly TrialKey[]) => AsyncIterable<readonly GateTrial[]>;

/**
 * Runs the arms of a pair side by side where there is room, so that what disturbs this host meets both. The second one
 * begins as soon as the first one's cluster stands and shows that there is, and recovers later than it. Where a pair has
 * shown that they fit also while both recover, those after it begin at once.
 *
 * Where this host was too slow for both, they are run again one after the other, and so are further pairs of that
 * scenario: until one shows that two would fit, and for good if they then don't. What a hypervisor held up is run again
 * side by side, as the run beside it was not the cause. Nothing that is evidence in itself is dropped for that.
 *
 * @param setAside told of each run that does not count, as it is done again
 */
export function pairRunner(run: RunTrial, setAside: (trial: GateTrial) => void): RunPair {
  const known = new Map<string, 'at once' | 'in turn'>();
  const crowded = new Map<string, number>();

  async function* oneByOne(keys: readonly TrialKey[], kept: readonly GateTrial[] = []) {
    const trials: GateTrial[] = [];
    for (const key of keys) {
      const trial = kept.find(({ arm }) => arm === key.arm) ?? (await run(key, () => {}));
      trials.push(trial);
      yield [trial];
    }
    return trials;
  }

  /** Gives both runs where they stood side by side, and the first one alone where it left no room. */
  async function besideIfRoom(first: TrialKey, others: readonly TrialKey[]) {
    const room = Promise.withResolvers<true>();
    const begun = run(first, () => room.resolve(true));
    const isBeside =
      known.get(first.scenario) === 'at once' ||
      (await Promise.race([room.promise, begun.then(() => false)]));
    return allEnded([begun, ...(isBeside ? others.map((key) => run(key, () => {})) : [])]);
  }

  async function* runPair(keys: readonly TrialKey[], isAgain = false): ReturnType<RunPair> {
    const [first, ...others] = keys;
    if (first === undefined) return;
    const { scenario } = first;
    if (known.get(scenario) === 'in turn') {
      const alone = yield* oneByOne(keys);
      if (crowded.get(scenario) === 1 && alone.every(leftRoom)) known.delete(scenario);
      return;
    }
    const trials = await besideIfRoom(first, others);
    if (trials.length < keys.length) {
      yield* oneByOne(keys, trials);
      return;
    }
    const isCrowded = trials.some(wasCrowded);
    if (isCrowded) {
      known.set(scenario, 'in turn');
      crowded.set(scenario, (crowded.get(scenario) ?? 0) + 1);
    } else if (trials.every((trial) => trial.fitsTwice === true)) known.set(scenario, 'at once');
    const kept = trials.filter(isEvidence);
    const left = trials.filter((trial) => !isEvidence(trial));
    if (!left.some(isHeldUp) || (isAgain && !isCrowded)) return yield trials;
    for (const trial of left) setAside(trial);
    yield* isCrowded || kept.length > 0 ? oneByOne(keys, kept) : runPair(keys, true);
  }

  return (keys) => runPair(keys);
}

const leftRoom = ({ fitsTwice, onSlowHost }: GateTrial): boolean =>
  fitsTwice === true && onSlowHost !== true;

const isHeldUp = ({ heldUp }: GateTrial): boolean => heldUp !== undefined;

const wasCrowded = (trial: GateTrial): boolean => isHeldUp(trial) && trial.byHypervisor !== true;

/** Doubt excuses timing, never loss; and what ended for another reason than a slow host is not the host's doing. */
const isEvidence = ({ error, heldUp, findings }: GateTrial): boolean =>
  (error !== undefined && heldUp === undefined) ||
  findings.some(({ measure, span }) => measure.kind === 'safety' && (span?.atLeast ?? 0) > 0);
