import { UsageError } from '../core/errors.ts';
import { packageFolder } from '../core/package-folder.ts';
import type { Scenario } from '../core/scenario.ts';
import type { ScenarioDocument, WrittenDocument } from './document.ts';
import { documentOf } from './document-of.ts';
import { scenarioOf } from './scenario-of.ts';
import { chosenName, withOptions } from './with-options.ts';
import { written, yamlOf } from './write-scenario.ts';

type Options = Readonly<Record<string, unknown>>;

/** Options of a topology, and of workloads by their names, as a file has them. */
export interface OptionChanges {
  readonly topology?: Options | undefined;
  readonly workloads?: Readonly<Record<string, Options>> | undefined;
}

/** A scenario as a file in this folder has it, before and after some of its options change. */
export interface ChangedScenario {
  readonly before: string;
  readonly after: string;
}

/** Changes options of a scenario's topology and workloads, as a person would in its file. */
export function changedScenario(
  scenario: Scenario,
  { topology = {}, workloads = {} }: OptionChanges,
  folder: string = packageFolder,
): ChangedScenario {
  const before = written(inFile(scenario), folder);
  const names = before.workloads.map(chosenName);
  const strange = Object.keys(workloads).find((name) => !names.includes(name));
  if (strange !== undefined) {
    throw new UsageError(
      `${scenario.name}: expected a workload of ${names.join(', ')}, found '${strange}'`,
      {
        hint: 'Settings of workloads go by what a file of the scenario calls them.',
      },
    );
  }
  const after: WrittenDocument = {
    ...before,
    topology: withOptions(before.topology, topology),
    workloads: before.workloads.map((one) => withOptions(one, workloads[chosenName(one)] ?? {})),
  };
  return { before: yamlOf(before), after: yamlOf(after) };
}

/** The scenario with other options of its topology, as a suite gives them; UsageError where they do not fit. */
export function withTopologyOptions(scenario: Scenario, options: Options): Scenario {
  const document = inFile(scenario);
  const changed = scenarioOf({ ...document, topology: withOptions(document.topology, options) });
  if ('name' in changed) return changed;
  throw new UsageError(`${scenario.name}: ${changed.map(({ message }) => message).join('; ')}`, {
    hint: 'docs/scenario-settings.md has the options of each topology.',
  });
}

function inFile(scenario: Scenario): ScenarioDocument {
  const document = documentOf(scenario);
  if (!('because' in document)) return document;
  throw new UsageError(`${scenario.name}: ${document.because.join('; ')}`, {
    hint: 'Options can be changed in scenarios that a file can hold: `blackstart scenario export`.',
  });
}
