import { z } from 'zod';
import type { Sequence } from '../../../core/sequence.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import { isExcepted } from '../../../model/cluster/health-check.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import {
  type CheckResult,
  checkDataModel,
  type ParsedOperation,
} from '../history/parse-operations.ts';

/**
 * The data model `held-tokens`. An operation has a result if an unexpired token was accepted or
 * rejected.
 */
const showSchema = z.object({
  f: z.literal('show'),
  value: z.null(),
  answer: z.object({ refused: z.boolean(), ageMs: z.number() }).optional(),
});

/**
 * Counts the responses that rejected a valid token. An error or a missing response counts as
 * downtime instead.
 */
export const refusedTokens: Measure = {
  name: 'refused-tokens',
  unit: 'count',
  kind: 'safety',
  obligation: 'if-seen',
  meaning: 'tokens that were rejected although they had neither expired nor been revoked',
  of: (history) => [
    ...checkDataModel(history, 'held-tokens', showSchema, check),
    ...refusedInChecks(history),
  ],
};

function check(parsed: Sequence<ParsedOperation<z.infer<typeof showSchema>>>): CheckResult {
  const shown = parsed
    .map(({ probe: { id }, operation: { answer } }) => answer && { ...answer, id })
    .filter((one) => one !== undefined);
  if (shown.length === 0) {
    return {
      status: 'unknown',
      reason: 'no token was kept long enough and then validated with a response',
    };
  }
  const refused = shown.filter((one) => one.refused);
  const youngest = refused.reduce(
    (least, { ageMs }) => Math.min(least, ageMs),
    Number.POSITIVE_INFINITY,
  );
  const age =
    refused.length === 0 ? '' : `; the newest rejected token was ${formatMs(youngest)} old`;
  return {
    status: 'known',
    value: refused.length,
    ids: Array.from(refused, ({ id }) => id),
    note: `of ${shown.length} token validations${age}`,
  };
}

/**
 * The tokens that were refused in health checks. These checks bypass the shared cache, which hides
 * wrong keys from clients.
 */
function refusedInChecks({ header, events }: History): readonly Finding[] {
  const refusals = [...events.recorded('steadiness'), ...events.recorded('phase')]
    .flatMap(({ event: { unhealthy = [] }, position }) =>
      unhealthy.map((one) => ({ ...one, position })),
    )
    .filter(
      ({ name, code }) => code === 'refused-token' && !isExcepted(name, header.mayStayUnhealthy),
    );
  return [...Map.groupBy(refusals, ({ name }) => name.replace(/\/.*/, ''))].map(
    ([system, own]) => ({
      status: 'known',
      subject: { system },
      // A check may find the same before the first fault and at the end.
      value: new Set(own.map(({ problem }) => problem)).size,
      resolution: 0,
      evidence: [...new Set(own.map(({ position }) => position))],
      note: own[0]?.problem ?? '',
    }),
  );
}
