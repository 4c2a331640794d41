import { z } from 'zod';
import { formatMs } from '../core/duration.ts';
import type { Measure } from '../core/measure.ts';
import { type Checked, ofVocabulary, type Spoken } from './vocabulary.ts';

/** The vocabulary `held-tokens`: it has an answer where a token that had not expired was accepted or refused. */
const showSchema = z.object({
  f: z.literal('show'),
  value: z.null(),
  answer: z.object({ refused: z.boolean(), ageMs: z.number() }).optional(),
});

/** A refusal is an answer that the token is not valid; an error, or no answer, is an outage instead. */
export const refusedTokens: Measure = {
  name: 'refused-tokens',
  unit: 'count',
  kind: 'safety',
  meaning: 'tokens that were refused, though they had neither expired nor been revoked',
  of: (history) => ofVocabulary(history, 'held-tokens', showSchema, check),
};

function check(spoken: readonly Spoken<z.infer<typeof showSchema>>[]): Checked {
  const shown = spoken.flatMap(({ probe: { id }, operation: { answer } }) =>
    answer === undefined ? [] : [{ ...answer, id }],
  );
  if (shown.length === 0) {
    return { status: 'unknown', reason: 'no token was held for long enough, shown and answered' };
  }
  const refused = shown.filter((one) => one.refused);
  const youngest = Math.min(...refused.map(({ ageMs }) => ageMs));
  const age = refused.length === 0 ? '' : `; the youngest was ${formatMs(youngest)} old`;
  return {
    status: 'known',
    value: refused.length,
    ids: refused.map(({ id }) => id),
    note: `of ${shown.length} shown${age}`,
  };
}
