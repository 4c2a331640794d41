import { existsSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { exitCodes, type VerdictKind, worst } from '../../../judge/verdict/verdict.ts';
import type { SurvivalPromise } from '../../../model/product/survival-promise.ts';
import { code, section } from '../../../report/document/document.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { coverageOf, type Tried } from '../../search/coverage.ts';
import type { Explored } from '../../search/explore.ts';
import { type Finding, grouped } from '../../search/findings.ts';
import {
  type ExplorationReport,
  exploreExitCode,
  exploreJson,
  exploreReport,
} from '../../search/report/explore.ts';
import { linkRuns, runFoldersIn } from '../link-runs.ts';
import { type Combine, nothingToCombine } from './combined.ts';

type Added = 'findings' | 'moments';

/** The results of `explore --shard`. */
export interface ShardExploration {
  readonly moves: SurvivalPromise['moves'];
  readonly runs: readonly Explored[];
  readonly tried: readonly Tried[];
  /** Absent until the shard has finished. An earlier release stored no findings and no moments. */
  readonly report?: Omit<ExplorationReport, 'runs' | 'coverage' | Added> &
    Partial<Pick<ExplorationReport, Added>>;
}

export function explorationVerdict(
  report: Pick<ExplorationReport, 'endedBy' | 'runs'>,
): VerdictKind {
  const kinds = ['pass', 'fail', 'unknown', 'error'] as const;
  return kinds.find((kind) => exitCodes[kind] === exploreExitCode(report)) ?? 'error';
}

export const combineExplorations: Combine<ShardExploration> = (shards, options) => {
  const { folder, conclude } = options;
  const parts = shards.flatMap(({ results, verdict, folder: from }) => {
    linkRuns(runFoldersIn(join(from, 'runs')), join(folder, 'runs'));
    return results === undefined ? [] : [{ ...results, verdict, from }];
  });
  const kinds = parts.flatMap(({ verdict, report }) => (report && verdict) ?? []);
  const verdict = worst(kinds);
  const deciding = parts.find((part) => part.report && part.verdict === verdict);
  if (deciding?.report === undefined) return nothingToCombine(options);
  // The report takes the last run for the one that ended the search.
  const ordered = [...parts.filter((part) => part !== deciding), deciding];
  const runs = ordered.flatMap((part) => part.runs).map((run) => movedTo(folder, run));
  const momentsOf = (which: 'seen' | 'hit'): readonly string[] => [
    ...new Set(parts.flatMap(({ report }) => report?.moments?.[which] ?? [])),
  ];
  const report: ExplorationReport = {
    ...deciding.report,
    runs,
    findings: grouped(
      parts.flatMap(({ report, from }) =>
        (report?.findings ?? []).map((one) => inShard(from, one)),
      ),
    ).map((one, at) => copiedTo(folder, one, at)),
    moments: { seen: momentsOf('seen'), hit: momentsOf('hit') },
    folder: relative(process.cwd(), folder),
    coverage: coverageOf(
      { moves: deciding.moves, atOnce: deciding.report.atOnce },
      parts.flatMap(({ tried }) => tried),
    ),
    tookMs: Math.max(...shards.map(({ durationMs }) => durationMs)),
  };
  writeResultFile(
    join(folder, 'explore.json'),
    `${JSON.stringify(exploreJson(report), null, 2)}\n`,
  );
  const because =
    report.violation?.because ??
    runs.find((run) => run.verdict === 'fail')?.because ??
    (verdict === 'pass'
      ? `no violation in ${runs.length} schedules`
      : (runs.at(-1)?.because ?? 'no schedule was run'));
  const concluded = conclude({ verdict, because });
  // The other shards' summary must not begin like a pass.
  const text =
    concluded.verdict === verdict
      ? exploreReport(report)
      : exploreReport(report).replace(/^✓ /, 'So far: ');
  return {
    ...concluded,
    content: section('Exploration', code(text.split('\n'))),
    value: { exploration: exploreJson(report) },
  };
};

/** The paths of a run were those of its host. Its own folder has a copy of its scenario. */
function movedTo(folder: string, run: Explored): Explored {
  if (run.folder === undefined) return run;
  const moved = relative(process.cwd(), join(folder, 'runs', basename(run.folder)));
  return {
    ...run,
    folder: moved,
    file: join(moved, 'scenario.yaml'),
    replay: `blackstart replay ${moved}`,
  };
}

const inShard = (shardFolder: string, finding: Finding): Finding => ({
  ...finding,
  file: finding.file && join(shardFolder, basename(finding.file)),
});

/** A finding's file names the project by a relative path, so it must lie as deep as it did on its host. */
function copiedTo(folder: string, finding: Finding, at: number): Finding {
  const shown = relative(process.cwd(), folder);
  const moved = {
    ...finding,
    folder: finding.folder && join(shown, 'runs', basename(finding.folder)),
  };
  if (finding.file === undefined || !existsSync(finding.file))
    return { ...moved, file: undefined, replay: undefined };
  const file = join(shown, `finding-${at + 1}.yaml`);
  writeResultFile(file, readFileSync(finding.file, 'utf8'));
  return {
    ...moved,
    file,
    replay: finding.replay?.replace(/(?<=^blackstart run )(?:'[^']*'|\S+)/, () => shellQuote(file)),
  };
}
