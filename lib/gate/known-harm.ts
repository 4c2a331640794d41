import { NOTHING_LOST, UNKNOWN_LOSS } from '../core/durability.ts';
import type { DurabilityChange } from './durability-changes.ts';
import type { GateOutlook } from './gate-report.ts';
import { isForetold } from './is-foretold.ts';
import { caveatWords, durabilityWords } from './report/words.ts';
import { syntaxLines } from './syntax/syntax-check.ts';

/**
 * What is worse for certain before anything has run: a product that does not start, or that nobody reaches, and
 * acknowledged writes that may be lost from now on. Times are for runs to tell.
 */
export const knownHarm = ({
  caveats,
  durability,
}: Pick<GateOutlook, 'caveats' | 'durability'>): readonly string[] => [
  ...caveats.filter((one) => one.stops && !one.mayBeOfOtherVersion).map(caveatWords),
  ...(isForetold(caveats) ? durability.filter(losesMore).map(durabilityWords) : []),
];

/** With what the version that is tested here does not start: it says nothing of another one. */
export const ofOtherVersions = ({
  caveats,
  syntax = [],
}: Pick<GateOutlook, 'caveats' | 'syntax'>): readonly string[] => [
  ...caveats.filter((one) => one.mayBeOfOtherVersion).map(caveatWords),
  ...syntaxLines(syntax.filter(({ isNew }) => isNew)),
];

/** From nothing to some, from some to all, or the same and more: what lies between can't be compared. */
export function losesMore({ before, after }: DurabilityChange): boolean {
  if (after.loses.startsWith(`${before.loses}, and `)) return true;
  const [was, is] = [rankOf(before.loses), rankOf(after.loses)];
  return was !== undefined && is !== undefined && is > was;
}

function rankOf(loses: string): number | undefined {
  if (loses === UNKNOWN_LOSS) return undefined;
  if (loses.startsWith(NOTHING_LOST)) return 0;
  return /^all\b/.test(loses) ? 2 : 1;
}
