import { basename, dirname, join, resolve } from 'node:path';
import { measures } from '../../judge/measures/index.ts';
import { type Report, reportOf } from '../../judge/verdict/report.ts';
import { failureOf } from '../../report/facts/failure.ts';
import { readHistoryFile } from '../recording/history-file.ts';
import { resultsIn, runFoldersIn } from './earlier-runs.ts';

/** A scenario that is expected to fail never has a pass, so the search needs an end. */
const MAX_RUNS_READ = 100;

/**
 * Gives a failed run the last pass of its scenario to compare with, from the folders beside its own. A pass that had
 * looser limits, or a waiver, may have the same problem, and is not used.
 */
export async function withLastPass(report: Report, folder: string): Promise<Report> {
  const { scenario, topology, expect } = report.history.header;
  if (failureOf(report) === undefined) return report;
  const own = resolve(folder);
  const passed = runFoldersIn(dirname(own))
    .filter((name) => name.endsWith(`-${scenario}`) && name < basename(own))
    .slice(-MAX_RUNS_READ)
    .map((name) => join(dirname(own), name))
    .findLast((other) =>
      resultsIn(other).some(
        (run) =>
          run.verdict === 'pass' && run.scenario === scenario && run.topology === topology.name,
      ),
    );
  const history =
    passed && (await readHistoryFile(join(passed, 'history.jsonl')).catch(() => undefined));
  if (!history) return report;
  const { kind, damage } = reportOf(
    { ...history, header: { ...history.header, waivers: [] } },
    measures,
    expect,
  ).verdict;
  if (kind !== 'pass' || damage !== undefined) return report;
  return { ...report, reference: { name: 'the last pass', histories: [history] } };
}
