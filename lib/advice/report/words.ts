import { formatMs } from '../../core/duration.ts';
import { formatSubject } from '../../core/format-subject.ts';
import type { Advice, OtherValue } from '../advise.ts';
import type { FoundOutage } from '../found-outages.ts';
import type { Saving } from '../savings-of.ts';
import type { WrittenAdvice } from '../write-advice.ts';

/** All that a reporter gets. */
export interface AdviceReport {
  readonly run: string;
  readonly scenario: string;
  readonly outages: readonly FoundOutage[];
  /** Why the run that found them is not to be relied on. */
  readonly doubt?: string | undefined;
  readonly advice: readonly WrittenAdvice[];
}

export const changeWords = ({ system, together, ...first }: Advice): string =>
  `${system}: ${valueWords(first)}${together === undefined ? '' : `, with ${valueWords(together)}`}`;

const valueWords = ({ setting, from = 'its default', to }: OtherValue): string =>
  `${setting} from ${from} to ${to}`;

export const savingWords = ({ savesMs, ms, foretold, ...subject }: Saving): string =>
  `about ${formatMs(savesMs)} of ${formatMs(ms)} (${formatSubject(subject)}); foretold with it: ${formatMs(foretold.minMs)} to ${formatMs(foretold.maxMs)}`;

/** What a gate did not bear out is no advice any more. */
export const kept = ({ advice }: AdviceReport): readonly WrittenAdvice[] =>
  advice.filter(({ proven }) => proven?.holds !== false);

export const dropped = ({ advice }: AdviceReport): readonly WrittenAdvice[] =>
  advice.filter(({ proven }) => proven?.holds === false);

export const doubtWords = ({ doubt }: AdviceReport): readonly string[] =>
  doubt === undefined ? [] : [`It goes by a run that is in doubt: ${doubt}`];

/** The answer in a sentence. */
export function adviceSentence(report: AdviceReport): string {
  const { length } = kept(report);
  const changes = length === 1 ? '1 change' : `${length} changes`;
  if (report.outages.length === 0) return 'Nothing is to be gained: no outage was measured.';
  if (report.advice.length === 0) {
    return 'Nothing is to be gained by the settings that are known here (docs/advise.md).';
  }
  if (length === 0) return 'No change was shown to be faster and to lose nothing.';
  return report.advice.some(({ proven }) => proven !== undefined)
    ? `The gate has shown ${changes} to be faster, and lost nothing.`
    : `${changes} should shorten it, by the files alone; --prove tries that.`;
}
