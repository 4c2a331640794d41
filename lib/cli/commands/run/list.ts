import { Command } from 'commander';
import type { Scenario } from '../../../core/model/scenario.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { namedScenarios } from '../../../runner/scenarios/from-arguments.ts';

interface ListFlags {
  readonly suites?: string;
  readonly json?: true;
}

/** `blackstart list`: lists the available scenarios, grouped by system. */
export function listCommand(): Command {
  return new Command('list')
    .argument(
      '[scenario...]',
      'scenario names, YAML or JSON files, or folders (default: all scenarios)',
    )
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--json', 'print the scenarios as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (names: readonly string[], { suites, json }: ListFlags) => {
      const scenarios = await namedScenarios(names, suites);
      if (json === true) {
        const values = scenarios.map(({ name, title, topology, expect, file }) => ({
          name,
          title,
          topology: topology.name,
          expect,
          ...(file === undefined ? {} : { file }),
        }));
        console.log(JSON.stringify(values, null, 2));
        return;
      }
      for (const line of groupedLines(scenarios)) console.log(line);
      const isOfFiles = scenarios.some(({ file }) => file !== undefined);
      console.log(`Run one with: blackstart run ${isOfFiles ? '<file>' : '<name>'}`);
    });
}

/** The scenarios under one heading for each system, in alphabetical order of the headings. */
function groupedLines(scenarios: readonly Scenario[]): readonly string[] {
  const width = Math.max(...scenarios.map(({ name }) => name.length));
  return [...Map.groupBy(scenarios, systemOf)]
    .toSorted(([one], [other]) => one.localeCompare(other, 'en'))
    .flatMap(([system, own]) => [
      `${shortLine(system)}:`,
      ...own.map(({ name, title }) => `  ${name.padEnd(width)}  ${shortLine(title)}`),
      '',
    ]);
}

/** The system that a scenario tests. A topology of several systems is listed under its own name. */
function systemOf({ topology }: Scenario): string {
  const [only, ...others] = topology.systems;
  return only !== undefined && others.length === 0 ? only.name : topology.name;
}

const EXAMPLES = `
Examples:
  blackstart list
  blackstart list incident.yaml     show the scenario in a file
  blackstart list --json`;
