import type { GateOutlook } from './gate-report.ts';
import { harmByFiles, type NothingToTell } from './nothing-to-tell.ts';

/**
 * A `fail` verdict for a problem that no run would show, for example in a host-specific line that
 * runs replace. It applies at once, whatever else differs, because no run could change it.
 */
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
