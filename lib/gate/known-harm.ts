import { losesMore } from './durability-changes.ts';
import type { GateOutlook } from './gate-report.ts';
import { isForetold } from './is-foretold.ts';
import { caveatWords, durabilityWords } from './report/words.ts';
import { syntaxLines } from './syntax/syntax-check.ts';

/**
 * Regressions that are certain before any run: a product that does not start or cannot be reached,
 * and a new risk of losing acknowledged writes. Recovery times are left to the runs.
 */
export const knownHarm = ({
  caveats,
  durability,
}: Pick<GateOutlook, 'caveats' | 'durability'>): readonly string[] => [
  ...caveats.filter((one) => one.stops && !one.mayBeOfOtherVersion).map(caveatWords),
  ...(isForetold(caveats) ? durability.filter(losesMore).map(durabilityWords) : []),
];

/**
 * Problems that may affect only the product version that is tested here, and not the user's
 * version.
 */
export const ofOtherVersions = ({
  caveats,
  syntax = [],
}: Pick<GateOutlook, 'caveats' | 'syntax'>): readonly string[] => [
  ...caveats.filter((one) => one.mayBeOfOtherVersion).map(caveatWords),
  ...syntaxLines(syntax.filter(({ isNew }) => isNew)),
];
