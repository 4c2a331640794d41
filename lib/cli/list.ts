import { Command } from 'commander';
import { shortLine } from '../core/short-line.ts';
import { namedScenarios } from '../harness/named-scenarios.ts';

interface ListFlags {
  readonly suites?: string;
  readonly json?: true;
}

/** `blackstart list`: lists the available scenarios. */
export function listCommand(): Command {
  return new Command('list')
    .argument(
      '[scenario...]',
      'scenario names, YAML or JSON files, or folders (default: all scenarios)',
    )
    .option('--suites <folder>', 'load scenarios from this folder')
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
      const width = Math.max(...scenarios.map(({ name }) => name.length));
      for (const { name, title } of scenarios) {
        console.log(`${name.padEnd(width)}  ${shortLine(title)}`);
      }
      const isOfFiles = scenarios.some(({ file }) => file !== undefined);
      console.log(`\nRun one with: blackstart run ${isOfFiles ? '<file>' : '<name>'}`);
    });
}

const EXAMPLES = `
Examples:
  blackstart list
  blackstart list incident.yaml     show the scenario in a file
  blackstart list --json`;
