import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { PlacedSystem } from './load/loads.ts';

/** The action for each system. The signal aborts as soon as another system's action has failed. */
type Act = (placed: PlacedSystem, failing: AbortSignal) => Promise<void>;

/** Acts on each system after the systems that it depends on. Independent systems go in parallel. */
export const inStartOrder = (systems: readonly PlacedSystem[], act: Act): Promise<void> =>
  eachAfter(systems, (name) => before(name, systems), act);

/** Acts on each system after the systems that depend on it. */
export const inStopOrder = (systems: readonly PlacedSystem[], act: Act): Promise<void> =>
  eachAfter(systems.toReversed(), (name) => following(name, systems), act);

/** The systems that a system depends on. */
function before(name: string, systems: readonly PlacedSystem[]): readonly string[] {
  const names = systems.map(({ system }) => system.name);
  const earlier = names.slice(0, names.indexOf(name));
  const after = systems[earlier.length]?.system.after ?? earlier;
  const misplaced = after.find((other) => !earlier.includes(other));
  if (misplaced === undefined) return after;
  throw new RangeError(
    `${name} comes after ${misplaced}, which the topology does not name before it`,
  );
}

const following = (name: string, systems: readonly PlacedSystem[]): readonly string[] =>
  systems.map(({ system }) => system.name).filter((other) => before(other, systems).includes(name));

/**
 * Throws the first failure, but only after all started actions have ended, so that nothing
 * continues in the background.
 */
async function eachAfter(
  systems: readonly PlacedSystem[],
  awaited: (name: string) => readonly string[],
  act: Act,
): Promise<void> {
  const planned = systems.map((placed) => ({ placed, earlier: awaited(placed.system.name) }));
  const failing = new AbortController();
  const begun = new Map<string, Promise<void>>();
  for (const { placed, earlier } of planned) {
    const others = Promise.all(earlier.map((name) => begun.get(name)));
    const acted = others.then(() => act(placed, failing.signal));
    begun.set(
      placed.system.name,
      acted.catch((error: unknown) => {
        failing.abort(error);
        throw failing.signal.reason;
      }),
    );
  }
  await allAfterSettled([...begun.values()]);
}
