import { existsSync } from 'node:fs';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { compareConfigurations } from '../../../gate/compare-configurations.ts';
import type { VerdictWithoutRuns } from '../../../gate/diff/verdict-without-runs.ts';
import { writeExample } from '../../../gate/mutations/example.ts';
import { filesOf, type Mutation, readMutations } from '../../../gate/mutations/mutation.ts';
import { mutationsDocument } from '../../../gate/mutations/report/document.ts';
import { mutationsExitCode, mutationsJson } from '../../../gate/mutations/report/json.ts';
import { type ResolvedMutation, resolveMutation } from '../../../gate/mutations/resolve.ts';
import { readResults } from '../../../gate/mutations/result.ts';
import { runPendingMutations } from '../../../gate/mutations/run-pending.ts';
import { type MutationTable, mutationTable } from '../../../gate/mutations/table.ts';
import { loadGateSets } from '../../../gate/plan/scenario-sets.ts';
import { prepareOptionsGate } from '../../../gate/prepare/options-gate.ts';
import { projectScenariosIn } from '../../../gate/prepare/project-arms.ts';
import type { GateReport } from '../../../gate/report/report.ts';
import { toConsole } from '../../../report/document/console.ts';
import { toMarkdown } from '../../../report/document/markdown.ts';
import { loadScenarios } from '../../../run/selection/suites.ts';
import { onInterruption } from '../../interruption.ts';
import { useColour } from '../../terminal/detect.ts';
import { coloured } from '../../terminal/printable.ts';
import { gateFiles } from './gate-files.ts';
import { budgetOf, type CandidateFlags, type GateFlags, withProgress } from './gate-output.ts';
import { gateProject } from './gate-project.ts';

export interface MutationFlags extends GateFlags {
  /** A folder of mutations, or true for those that come with Blackstart. */
  readonly mutations: string | true;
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
  const sets = await loadGateSets(flags.suites);
  const mutations = chosen(readMutations(folder), flags).map((one) =>
    resolveMutation(one, scenarios, sets),
  );
  if (flags.tableOnly !== true) await runPending(mutations, flags);
  const table = mutationTable(mutations, readResults(flags.results));
  console.log(formatted(table, flags));
  return mutationsExitCode(table);
}

/** The mutations selected by `--only` and `--system`. */
function chosen(
  mutations: readonly Mutation[],
  { only, system }: MutationFlags,
): readonly Mutation[] {
  const names = mutations.map((mutation) => mutation.name);
  const unknownName = only?.find((name) => !names.includes(name));
  if (unknownName !== undefined) {
    throw new UsageError(
      `--only: expected the name of a mutation, found '${unknownName}'; ${suggestion(unknownName, names)}`,
      { hint: '`blackstart gate --mutations --table-only` shows all of them.' },
    );
  }
  const selected = mutations.filter(
    (mutation) =>
      (only?.includes(mutation.name) ?? true) && (system?.includes(mutation.system) ?? true),
  );
  if (selected.length > 0) return selected;
  const systems = [...new Set(mutations.map((mutation) => mutation.system))];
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
  const { budget: budgetMs, seed, results } = flags;
  // The running gate announces a signal itself.
  using interruption = onInterruption(() => {});
  await runPendingMutations(mutations, {
    results,
    seed,
    budgetMs,
    gate: (one, own) => gateOf(one, { ...flags, ...own }),
    progress: (text) => console.error(text),
    signal: interruption.signal,
  });
}

async function gateOf(
  { mutation, scenarios }: ResolvedMutation,
  flags: GateFlags & { readonly seed: number },
): Promise<GateReport | VerdictWithoutRuns> {
  const { name, folder, settings, baseline } = mutation;
  if (settings === undefined) {
    const { promise, resolve: collect } = Promise.withResolvers<GateReport | VerdictWithoutRuns>();
    // With this format, the preview goes to standard error.
    await gateAsUser(mutation, { ...flags, format: 'json', collect });
    return promise;
  }
  const { report } = await withProgress((display) => {
    const gate = prepareOptionsGate({
      ...flags,
      scenarios,
      settings,
      pairs: flags.trials,
      budgetMs: budgetOf(flags),
      profile: baseline ?? undefined,
      candidate: folder,
      again: `blackstart gate --mutations${typeof flags.mutations === 'string' ? ` ${shellQuote(flags.mutations)}` : ''} --only ${name}`,
    });
    return compareConfigurations(gate, { ...display, suites: flags.suites });
  });
  return report;
}

/** Runs the gate with the options that a user would give for this change. */
async function gateAsUser(mutation: Mutation, given: CandidateFlags): Promise<number> {
  const { example, scenarios, topology, baseline, system, version } = mutation;
  const flags = { ...given, ...(scenarios && { scenario: scenarios }) };
  if (example !== undefined) {
    const { suites: _, ...ofProject } = flags;
    const folders = await writeExample(example, flags.reports);
    return gateProject(projectScenariosIn(folders.candidate), { ...ofProject, ...folders });
  }
  return gateFiles({
    ...flags,
    ...(topology !== undefined && { topology }),
    ...(baseline !== null && { baseline: fixtureFolder(`profiles/${baseline}`) }),
    ...(version !== undefined && { candidateVersion: { [system]: version } }),
    ...(existsSync(filesOf(mutation)) && { candidate: filesOf(mutation) }),
  });
}

function formatted(table: MutationTable, { json, format }: MutationFlags): string | object {
  if (json === true || format === 'json') return JSON.stringify(mutationsJson(table), null, 2);
  const document = mutationsDocument(table);
  if (format === 'markdown') return toMarkdown(document);
  return coloured(`\n${toConsole(document.content, { colour: useColour(process.stdout) })}`);
}
