/** Where a claim stands among all: its suite of so many, its number of so many in that; from 0. */
export interface Place {
  readonly suite: number;
  readonly suites: number;
  readonly claim: number;
  readonly claims: number;
}

export interface Today {
  /** Counts up by one a day. */
  readonly day: number;
  /** Whether what the suite is about differs from what ran before. */
  readonly changed: boolean;
}

/**
 * By the golden ratio, successive days begin as far from each other as can be: whatever share of the
 * claims fits into a night, a few nights cover all of them.
 */
const TURN = (Math.sqrt(5) - 1) / 2;

const DAY_MS = 86_400_000;

/** The lowest comes first: claims that a change concerns, then the others from where this day begins. */
export function rankOf(place: Place, { day, changed }: Today): number {
  const { suite, suites, claim, claims } = place;
  const position = (suite + claim / claims) / suites;
  const turned = (position + 1 - ((day * TURN) % 1)) % 1;
  return changed ? turned - 1 : turned;
}

/**
 * Where all claims run, those first that need the whole machine, then those of the suite that has most before it: its
 * claims run one after another, and the last suite should not be left to run by itself.
 */
export function rankOfAll(suite: { readonly alone: boolean; readonly aheadMs: number }): number {
  return suite.alone ? -DAY_MS - suite.aheadMs : -suite.aheadMs;
}

/**
 * Suites in an order in which none follows its neighbour by name: those are mostly of one product. What
 * is next to each other here runs side by side, and some products take far more of the processors than others.
 */
export function apart(suites: readonly string[]): readonly string[] {
  const third = Math.ceil(suites.length / 3);
  return Array.from({ length: third }, (_, index) => index).flatMap((index) =>
    [index, index + third, index + 2 * third].flatMap((place) => suites[place] ?? []),
  );
}
