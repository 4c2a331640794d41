import { type VerdictKind, worst } from '../../../core/verdict/verdict.ts';
import type { Conclusion } from '../commands/combined.ts';
import type { StoredShard } from '../shard-file.ts';
import type { CheckedShards } from './check-shards.ts';

/**
 * The worst of what all results show together, and of the shards' own verdicts. A failure that was observed stays a
 * failure. Any other verdict needs all shards.
 *
 * @param lacksOnlySamples whether a shard is `unknown` only because its share is too small, which the others can make up for
 */
export function worstVerdict(
  together: Conclusion,
  { shards, incomplete }: CheckedShards,
  lacksOnlySamples: (shard: StoredShard) => boolean,
): Conclusion {
  const own = shards.flatMap((shard) =>
    shard.verdict === undefined || (shard.verdict === 'unknown' && lacksOnlySamples(shard))
      ? []
      : { verdict: shard.verdict, because: describe(shard) },
  );
  const all = [together, ...own];
  const verdict = worst(all.map((one) => one.verdict));
  const of = (kind: VerdictKind): string | undefined =>
    all.find((one) => one.verdict === kind)?.because;
  if (verdict !== 'fail' && verdict !== 'error' && incomplete !== undefined)
    return { verdict: 'unknown', because: incomplete };
  const reasons = [of(verdict), verdict === 'error' ? of('fail') : undefined, incomplete];
  return { verdict, because: reasons.filter(Boolean).join('. Also, ') };
}

function describe({ shard, host, verdict, results }: StoredShard): string {
  const { because }: { readonly because?: string } = Object(results);
  const why = because ?? (results === undefined ? 'it has no results' : undefined);
  return `shard ${shard.index} on ${host} has the verdict ${verdict}${why === undefined ? '' : `: ${why}`}`;
}
