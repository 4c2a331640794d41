import type { GateOutlook } from './gate-report.ts';
import { harmByFiles, type NothingToTell } from './nothing-to-tell.ts';

/** Harm that no run would show, as in lines that its machines are not told, fails a change at once, whatever else differs: no run could undo it. */
export function harmBeyondRuns({
  caveats,
  translations,
  differences,
}: Pick<GateOutlook, 'caveats' | 'translations' | 'differences'>): NothingToTell | undefined {
  const translated = new Set(translations.map(({ where }) => where));
  return harmByFiles(
    caveats.filter((one) => one.isBeyondRuns || translated.has(one.where)),
    differences,
  );
}
