import type { Configuration } from './configuration.ts';
import { compare, NONE } from './key-history.ts';

/**
 * The steps that the search must try next, sorted by `neededUntil`, earliest first.
 *
 * Three rules prune steps. None of them changes whether an order exists:
 * - Among steps with the same effect, only the one that returns first is tried. Two such steps can
 *   be swapped in any order.
 * - An open step is tried only if a step that may be next needs its effect, directly or through
 *   other open steps. Otherwise it can be treated as not having happened.
 * - Steps that change nothing have already been taken (`takeObservers`).
 */
export function candidates(configuration: Configuration): readonly number[] {
  const byEffect = new Map<number, number>();
  const needed = new Set<number>();
  let needsChange = false;
  const { end } = configuration;
  for (let index = configuration.after(end); index !== end; index = configuration.after(index)) {
    const step = configuration.step(index);
    if (!configuration.isMinimal(step)) break;
    if (!configuration.allows(step)) {
      if (step.requires === NONE) needsChange = true;
      else needed.add(step.requires);
      continue;
    }
    const rival = byEffect.get(step.effect);
    if (rival === undefined || index < rival) byEffect.set(step.effect, index);
  }
  const { openByValue, neededUntil } = configuration.history;
  const found = [...byEffect.values()];
  if (openByValue.size > 0) {
    const wanted = needsChange ? openByValue.keys() : needed;
    found.push(...openSteps(configuration, wanted, new Set(byEffect.keys())));
  }
  const until = (index: number) => neededUntil[index] ?? 0;
  return found.sort((one, other) => compare(until(one), until(other)) || one - other);
}

/** Open steps that may be next and lead to a wanted value, one for each effect. */
function openSteps(
  configuration: Configuration,
  wanted: Iterable<number>,
  known: Set<number>,
): readonly number[] {
  const found: number[] = [];
  const values = new Set(wanted);
  for (const value of values) {
    for (const index of configuration.history.openByValue.get(value) ?? []) {
      const step = configuration.step(index);
      if (!configuration.isMinimal(step)) break;
      if (configuration.isTaken(index) || known.has(step.effect)) continue;
      known.add(step.effect);
      if (!configuration.allows(step)) values.add(step.requires);
      else if (step.writes !== configuration.state) found.push(index);
    }
  }
  return found;
}
