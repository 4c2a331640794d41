import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeFolder } from '../../../run/record-run.ts';
import { newRunId } from '../../../run/run-id.ts';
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
import { checkShards } from './check-shards.ts';
import { hostDifferences } from './host-times.ts';
import { type MergeReport, mergeHtml, mergeJson, mergeMarkdown } from './report.ts';
import { worstVerdict } from './worst-verdict.ts';

const combiners: Readonly<Record<ShardFile['command'], Combine<never>>> = {
  run: combineTrials,
  gate: combineGates,
  explore: combineExplorations,
  compare: combineComparisons,
  test: combineTests,
};

/** A rate and a gate need more samples than one shard has. In the other commands, a shard's `unknown` is final. */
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
  const folder = resolve(reports, `merge-${newRunId(new Date())}`);
  makeFolder(folder);
  const combine = combiners[shards[0].command] as Combine<unknown>;
  const conclude = (together: Conclusion): Conclusion =>
    worstVerdict(together, checked, lacksOnlySamples);
  const combined = combine(shards, { folder, incomplete, conclude });
  const runs = shards.flatMap((shard) => runFoldersIn(shard.folder));
  linkRuns(runs, reports);
  if (runs.length > 0) writeTrend(reports, readStore(reports));
  const report = { ...checked, ...combined, differences: hostDifferences(combined.times ?? []) };
  const files = {
    html: join(folder, 'merge.html'),
    json: join(folder, 'merge.json'),
    summary: join(folder, 'merge.md'),
  };
  writeFileSync(files.html, mergeHtml(report));
  writeFileSync(files.json, `${JSON.stringify(mergeJson(report), null, 2)}\n`);
  writeFileSync(files.summary, mergeMarkdown(report));
  return { report, folder, files };
}
