import { type Capability, capabilities } from '../core/capability.ts';
import type { Withheld } from './blows-by-hand.ts';

/**
 * The faults are not known in advance, so machines get every capability that does not change how
 * they behave.
 */
const USUALLY: readonly Capability[] = ['network-rules', 'link-quality', 'disks', 'faulty-disks'];

/** Needs a library preloaded into every service. Some do not start with it, for example Redis. */
export const SKEWABLE = 'skewable-clock';

/** The capabilities that a cluster's machines get. */
export const offerOf = (clock: 'plain' | 'skewable'): ReadonlySet<Capability> =>
  new Set(clock === 'skewable' ? [...USUALLY, SKEWABLE] : USUALLY);

/** The capabilities that the machines lack, each with the reason. */
export function withheldFrom(
  offer: ReadonlySet<Capability>,
  lacking: ReadonlyMap<Capability, string>,
): ReadonlyMap<Capability, Withheld> {
  const all = new Map<Capability, Withheld>();
  if (!offer.has(SKEWABLE)) {
    all.set(SKEWABLE, {
      because: 'the cluster was started without skewable clocks',
      cure: 'Start it with blackstart up ... --skewable-clock. Some products, such as Redis, do not start with this option.',
    });
  }
  return new Map([...all, ...withheldBy(lacking)]);
}

/** The capabilities that the Docker host's kernel lacks, each with the reason. */
export const withheldBy = (
  lacking: ReadonlyMap<Capability, string>,
): ReadonlyMap<Capability, Withheld> =>
  new Map(
    [...lacking].map(([name, why]) => {
      const { needs, cure } = capabilities[name];
      return [name, { because: `the Docker host lacks ${needs} (${why})`, cure }] as const;
    }),
  );
