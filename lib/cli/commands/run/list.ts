import { Command } from 'commander';
import { shortLine } from '../../../core/text/short-line.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import {
  builtInPurposes,
  type Entry,
  entryOf,
  meansAllBuiltIn,
  type Purpose,
  readCatalogue,
} from '../../../run/selection/catalogue.ts';

interface ListFlags {
  readonly suites?: string;
  readonly all?: true;
  readonly json?: true;
}

/** `blackstart list`: lists the available scenarios, grouped by system. */
export function listCommand(): Command {
  return new Command('list')
    .argument(
      '[scenario...]',
      'scenario names, YAML or JSON files, or folders (default: blackstart.yaml, or else the built-in ones)',
    )
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--all', 'also show the fixtures of the gate, and the tests of Blackstart itself')
    .option('--json', 'print the scenarios as JSON, including those of --all')
    .addHelpText('after', EXAMPLES)
    .action(async (names: readonly string[], { suites, all, json }: ListFlags) => {
      if (json !== true && meansAllBuiltIn(names, suites)) return printBuiltIn({ all });
      const { namedScenarios } = await import('../../../run/selection/from-arguments.ts');
      const scenarios = await namedScenarios(names, suites);
      const purposes = builtInPurposes();
      // A user's scenario has no purpose, even if it has the name of a built-in one.
      const purposeOf = ({ name, file }: Scenario): Purpose | undefined =>
        (file ?? suites) === undefined ? purposes.get(name) : undefined;
      if (json === true)
        return console.log(
          JSON.stringify(
            scenarios.map((one) => asJson(one, purposeOf(one))),
            null,
            2,
          ),
        );
      print(scenarios.map((one) => entryOf(one, purposeOf(one))));
      // The scenarios of blackstart.yaml are run by their names.
      const isOfFiles = names.length > 0 && scenarios.some(({ file }) => file !== undefined);
      console.log(`Run one with: blackstart run ${isOfFiles ? '<file>' : '<name>'}`);
    });
}

function printBuiltIn({ all }: { readonly all: true | undefined }): void {
  const entries = readCatalogue();
  const shown = entries.filter(({ purpose }) => all === true || purpose === 'product');
  print(shown);
  const hidden = entries.length - shown.length;
  if (hidden > 0)
    console.log(
      `${hidden} fixtures of the gate and of Blackstart itself are not shown: blackstart list --all`,
    );
  console.log('Run one with: blackstart run <name>');
}

function print(entries: readonly Entry[]): void {
  for (const line of [...groupedLines(entries), ...legend(entries)]) console.log(line);
}

const asJson = (
  { name, title, topology, expect, file }: Scenario,
  purpose: Purpose | undefined,
): object => ({ name, title, topology: topology.name, expect, file, ...purpose });

/** The scenarios under one heading for each system, in alphabetical order of the headings. */
function groupedLines(entries: readonly Entry[]): readonly string[] {
  const label = (entry: Entry): string =>
    [entry.name, ...marksOf(entry).map((mark) => `[${mark}]`)].join(' ');
  return [...Map.groupBy(entries, ({ system }) => system)]
    .toSorted(([one], [other]) => one.localeCompare(other, 'en'))
    .flatMap(([system, own]) => {
      const width = Math.max(...own.map((entry) => label(entry).length));
      return [
        `${shortLine(system)}:`,
        ...own.map((entry) => `  ${label(entry).padEnd(width)}  ${shortLine(entry.title)}`),
        '',
      ];
    });
}

const MARKS = {
  fails: 'is expected to fail: it demonstrates a loss or an outage that its configuration allows',
  gate: 'is a fixture that `blackstart gate` runs',
  'self-test': 'tests Blackstart itself',
};

const marksOf = ({ purpose = 'product', expectedToFail = [] }: Entry): readonly string[] => [
  ...(expectedToFail.length > 0 ? ['fails'] : []),
  ...(purpose === 'product' ? [] : [purpose]),
];

const legend = (entries: readonly Entry[]): readonly string[] =>
  Object.entries(MARKS)
    .filter(([mark]) => entries.some((entry) => marksOf(entry).includes(mark)))
    .map(([mark, meaning]) => `[${mark}] ${meaning}.`);

const EXAMPLES = `
Examples:
  blackstart list
  blackstart list --all             also the fixtures
  blackstart list incident.yaml     show the scenario in a file
  blackstart list --json`;
