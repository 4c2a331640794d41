import { UsageError } from '../../../core/errors/errors.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { readMutations } from '../../../features/gate/mutations/read.ts';
import { mutationsConsole } from '../../../features/gate/mutations/report/console.ts';
import { mutationsExitCode, mutationsJson } from '../../../features/gate/mutations/report/json.ts';
import { mutationsMarkdown } from '../../../features/gate/mutations/report/markdown.ts';
import {
  type ResolvedMutation,
  resolveMutation,
} from '../../../features/gate/mutations/resolve.ts';
import { readResults } from '../../../features/gate/mutations/results-file.ts';
import { runPendingMutations } from '../../../features/gate/mutations/run-pending.ts';
import { type MutationTable, mutationTable } from '../../../features/gate/mutations/table.ts';
import type { Margin } from '../../../features/gate/plan/margin.ts';
import { loadScenarios } from '../../../run/selection/suites.ts';
import { onInterruption } from '../../interruption.ts';
import { showActivity } from '../../terminal/activity.ts';
import { useColour } from '../../terminal/colour.ts';

export interface MutationFlags {
  /** A folder of mutations, or true for those that come with Blackstart. */
  readonly mutations: string | true;
  readonly only?: readonly string[];
  readonly system?: readonly string[];
  readonly results: string;
  readonly tableOnly?: true;
  readonly dryRun?: true;
  readonly trials: number;
  readonly budget?: number;
  readonly margin: Margin;
  readonly seed?: number;
  readonly json?: true;
  readonly format?: string;
  readonly suites?: string;
  readonly reports: string;
}

/** `blackstart gate --mutations`: tests the gate itself, and prints what it caught and missed. */
export async function gateMutations(flags: MutationFlags): Promise<number> {
  if (flags.format === 'html') {
    throw new UsageError(
      '--format: expected console, json or markdown with --mutations, found html',
      {
        hint: 'Each mutation has its own HTML report in the reports folder.',
      },
    );
  }
  if (flags.dryRun === true) {
    throw new UsageError('--dry-run cannot be used with --mutations', {
      hint: 'Use --table-only: it starts nothing, and shows which mutations are inconclusive or not run.',
    });
  }
  const scenarios = await loadScenarios(flags.suites);
  const folder = flags.mutations === true ? undefined : flags.mutations;
  const mutations = chosen(
    readMutations(folder).map((one) => resolveMutation(one, scenarios)),
    flags,
  );
  if (flags.tableOnly !== true) await runPending(mutations, flags);
  const table = mutationTable(mutations, readResults(flags.results));
  console.log(formatted(table, flags));
  return mutationsExitCode(table);
}

/** The mutations selected by `--only` and `--system`. */
function chosen(
  mutations: readonly ResolvedMutation[],
  { only, system }: MutationFlags,
): readonly ResolvedMutation[] {
  const names = mutations.map(({ mutation }) => mutation.name);
  const unknownName = only?.find((name) => !names.includes(name));
  if (unknownName !== undefined) {
    throw new UsageError(
      `--only: expected the name of a mutation, found '${unknownName}'; ${suggestion(unknownName, names)}`,
      { hint: '`blackstart gate --mutations --table-only` shows all of them.' },
    );
  }
  const selected = mutations.filter(
    ({ mutation }) =>
      (only?.includes(mutation.name) ?? true) && (system?.includes(mutation.system) ?? true),
  );
  if (selected.length > 0) return selected;
  const systems = [...new Set(mutations.map(({ mutation }) => mutation.system))];
  throw new UsageError(
    `--system: expected a system that has mutations, found '${system?.join(' ')}'`,
    {
      hint: `There are: ${systems.join(', ')}.`,
    },
  );
}

async function runPending(
  mutations: readonly ResolvedMutation[],
  flags: MutationFlags,
): Promise<void> {
  const { budget: budgetMs, trials: pairs, margin, seed, suites, reports, results } = flags;
  using interruption = onInterruption();
  using activity = showActivity();
  const { progress, confirm } = activity;
  const { signal } = interruption;
  await runPendingMutations(mutations, {
    results,
    pairs,
    margin,
    seed,
    budgetMs,
    reports,
    suites,
    progress,
    confirm,
    signal,
  });
}

function formatted(table: MutationTable, { json, format }: MutationFlags): string {
  if (json === true || format === 'json') return JSON.stringify(mutationsJson(table), null, 2);
  if (format === 'markdown') return mutationsMarkdown(table);
  return `\n${mutationsConsole(table, { colour: useColour(process.stdout) })}`;
}
