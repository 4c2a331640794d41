import { Command, Option } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import { plural } from '../../../core/text/wording.ts';
import { savedScenarioNames } from '../../../history/stored-names.ts';
import { namedScenarios } from '../../../run/selection/from-arguments.ts';
import { documentOf } from '../../../scenario/files/document-of.ts';
import { editorSchemaText } from '../../../scenario/files/syntax/editor-schema.ts';
import { encodeDocument, yamlOf } from '../../../scenario/files/write-scenario.ts';
import { suiteOf } from '../../../scenario/files/write-suite.ts';
import { saveScenario } from '../../../tools/by-hand/save-scenario.ts';

interface ExportFlags {
  readonly typescript?: true;
  readonly json?: true;
  readonly suites?: string;
}

/** `blackstart scenario`: exports and saves scenario files. */
export function scenarioCommand(): Command {
  return new Command('scenario')
    .addHelpText('after', EXAMPLES)
    .addCommand(exportCommand())
    .addCommand(saveCommand())
    .addCommand(schemaCommand());
}

function schemaCommand(): Command {
  return new Command('schema')
    .description('print the JSON Schema of scenario files, including your custom products')
    .addHelpText('after', EXAMPLES)
    .action(() => console.log(editorSchemaText()));
}

interface SaveFlags {
  readonly from?: string;
  readonly title?: string;
  readonly json?: true;
}

function saveCommand(): Command {
  return new Command('save')
    .description('save the faults that you injected by hand as the scenario <name>.yaml')
    .argument('<name>', 'name of the new scenario')
    .option(
      '--from <folder>',
      'the session’s run folder (default: the running cluster, or reports/latest)',
    )
    .option('--title <sentence>', 'title of the new scenario')
    .option('--json', 'print the file name and a summary as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (name: string, { from, title, json }: SaveFlags) => {
      const saved = await saveScenario({ name, title, from, env: process.env });
      if (json === true) {
        console.log(JSON.stringify(savedScenarioNames.toStored(saved)));
        return;
      }
      const { file, faultCount, options } = saved;
      console.log(`${file}: ${plural(faultCount, 'fault')}`);
      if (options.length > 0) {
        console.log(
          `  the cluster was started with ${options.join(' ')}, which the file does not store`,
        );
      }
      console.log(`  next: blackstart run ${[file, ...options].join(' ')} --dry-run`);
    });
}

function exportCommand(): Command {
  return new Command('export')
    .description('print a scenario as a file (YAML by default)')
    .argument('<scenario>', 'a name from `blackstart list`, or a YAML or JSON file')
    .addOption(
      new Option('--typescript', 'print TypeScript, for use with --suites').conflicts('json'),
    )
    .option('--json', 'print JSON')
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .addHelpText('after', EXAMPLES)
    .action(async (name: string, { typescript, json, suites }: ExportFlags) => {
      const [scenario] = await namedScenarios([name], suites);
      if (scenario === undefined) throw new RangeError(`${name} is not a scenario`);
      const document = documentOf(scenario);
      if ('because' in document) {
        throw new UsageError(
          `${name}: cannot be written as a scenario file: ${document.because.join('; ')}`,
          {
            hint: 'Keep it as TypeScript, and run it with blackstart run --suites.',
          },
        );
      }
      const file = encodeDocument(document, process.cwd());
      if (typescript === true) process.stdout.write(suiteOf({ document, written: file }));
      else if (json === true) console.log(JSON.stringify(file, null, 2));
      else process.stdout.write(yamlOf(file));
    });
}

const EXAMPLES = `
Examples:
  blackstart scenario export galera-kill > incident.yaml    start from a built-in scenario
  blackstart run incident.yaml --dry-run                    print its plan
  blackstart scenario export incident.yaml --typescript     convert it to TypeScript
  blackstart scenario save frozen-node                      save a manual session (docs/guides/by-hand.md)
  blackstart scenario schema > .blackstart.schema.json      write or renew your editor's schema`;
