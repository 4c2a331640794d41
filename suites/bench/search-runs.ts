import { narrowDefects } from '../../lib/testing/simulated/narrow-defects.ts';
import { searchInMemory } from '../../lib/testing/simulated/search-in-memory.ts';
import { table } from './tables.ts';

const SEEDS = 10;
const BUDGET_RUNS = 100;

/** For each defect of the simulated cluster: how many schedules a search runs until one fails, over ten seeds. */
export async function searchRuns(
  chosen: readonly string[],
  note: (what: string) => void,
): Promise<string> {
  const rows: (readonly string[])[] = [];
  for (const { name } of narrowDefects) {
    if (chosen.length > 0 && !chosen.includes(name)) continue;
    note(name);
    const counts: number[] = [];
    let confirmed = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const { runs, findings } = await searchInMemory(
        { defect: name },
        { seed, runs: BUDGET_RUNS },
      );
      counts.push(findings.length === 0 ? Number.POSITIVE_INFINITY : runs.length);
      if (findings[0]?.status === 'confirmed') confirmed += 1;
    }
    const sorted = counts.toSorted((one, other) => one - other);
    const median = ((sorted[SEEDS / 2 - 1] ?? 0) + (sorted[SEEDS / 2] ?? 0)) / 2;
    rows.push([name, shown(median), sorted.map(shown).join(' '), `${confirmed} of ${SEEDS}`]);
  }
  return table(['defect', 'median runs', 'each seed', 'confirmed'], rows);
}

const shown = (runs: number): string => (Number.isFinite(runs) ? String(runs) : `>${BUDGET_RUNS}`);
