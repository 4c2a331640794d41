import { regressionInFiles, type VerdictWithoutRuns } from '../diff/verdict-without-runs.ts';
import type { GatePreview } from '../report/report.ts';

/**
 * A `fail` verdict for a problem that no run would show, for example in a host-specific line that
 * runs replace. It applies at once, whatever else differs, because no run could change it.
 */
export function untestableRegression({
  caveats,
  translations,
  differences,
}: Pick<GatePreview, 'caveats' | 'translations' | 'differences'>): VerdictWithoutRuns | undefined {
  const translated = new Set(translations.map(({ where }) => where));
  return regressionInFiles(
    caveats.filter((one) => one.isBeyondRuns || translated.has(one.where)),
    differences,
  );
}
