import { join } from 'node:path';
import { storingResult } from '../../../core/errors/write-errors.ts';
import { type VerdictKind, worst } from '../../../judge/verdict/verdict.ts';
import { toHtml } from '../../../report/document/html.ts';
import { toMarkdown } from '../../../report/document/markdown.ts';
import { makeSeriesFolder } from '../../../run/run-many.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { readStore } from '../../../run/store/run-store.ts';
import { writeTrend } from '../../../run/store/write-trend.ts';
import type { Combine, Conclusion } from '../commands/combined.ts';
import { combineComparisons } from '../commands/compare.ts';
import { combineExplorations } from '../commands/explore.ts';
import { combineGates, lacksSamples } from '../commands/gate.ts';
import { combineTrials } from '../commands/run.ts';
import { combineTests } from '../commands/tests.ts';
import { linkRuns, runFoldersIn } from '../link-runs.ts';
import type { ShardFile, StoredShard } from '../shard-file.ts';
import { type CheckedShards, checkShards } from './check-shards.ts';
import { hostDifferences } from './host-times.ts';
import { type MergeReport, mergeDocument, mergeJson } from './report.ts';

const combiners: Readonly<Record<ShardFile['command'], Combine<never>>> = {
  run: combineTrials,
  gate: combineGates,
  explore: combineExplorations,
  compare: combineComparisons,
  test: combineTests,
};

/**
 * Whether a shard's `unknown` may only mean that it has too few samples for a rate or a gate. The other shards can make
 * up for that. In the other commands, it is final.
 */
const lacksOnlySamples = (shard: StoredShard): boolean =>
  shard.command === 'run' ||
  (shard.command === 'gate' && lacksSamples(shard as StoredShard<never>));

export interface Merged {
  readonly report: MergeReport;
  readonly folder: string;
  readonly files: { readonly html: string; readonly json: string; readonly summary: string };
}

/**
 * Makes one verdict and one page of the shards in these folders, and adds their runs to the store of `reports`. It
 * reads no history, and changes nothing in the shards' folders.
 */
export function mergeShards(folders: readonly string[], reports: string): Merged {
  const checked = checkShards(folders);
  const { shards, incomplete } = checked;
  const folder = makeSeriesFolder('merge', reports);
  const combine = combiners[shards[0].command] as Combine<unknown>;
  const conclude = (together: Conclusion): Conclusion => worstVerdict(together, checked);
  const combined = combine(shards, { folder, incomplete, conclude });
  const runs = shards.flatMap((shard) => runFoldersIn(shard.folder));
  linkRuns(runs, reports);
  if (runs.length > 0) storingResult(() => writeTrend(reports, readStore(reports)));
  const report = { ...checked, ...combined, differences: hostDifferences(combined.times ?? []) };
  const files = {
    html: join(folder, 'merge.html'),
    json: join(folder, 'merge.json'),
    summary: join(folder, 'merge.md'),
  };
  const document = mergeDocument(report);
  writeResultFile(files.html, toHtml(document));
  writeResultFile(files.json, `${JSON.stringify(mergeJson(report), null, 2)}\n`);
  writeResultFile(files.summary, toMarkdown(document));
  return { report, folder, files };
}

/**
 * The worst of what all results show together, and of the shards' own verdicts. A failure that was observed stays a
 * failure. Any other verdict needs all shards.
 */
function worstVerdict(together: Conclusion, { shards, incomplete }: CheckedShards): Conclusion {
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
  const reasons = [of(verdict), verdict === 'fail' ? of('error') : undefined, incomplete];
  return { verdict, because: reasons.filter(Boolean).join('. Also, ') };
}

function describe({ shard, host, verdict, results }: StoredShard): string {
  const { because }: { readonly because?: string } = Object(results);
  const why = because ?? (results === undefined ? 'it has no results' : undefined);
  return `shard ${shard.index} on ${host} has the verdict ${verdict}${why === undefined ? '' : `: ${why}`}`;
}
