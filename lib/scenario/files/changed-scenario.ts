import { UsageError } from '../../core/errors/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { isRecord } from '../../core/text/json.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { documentOf } from './document-of.ts';
import { scenarioOf } from './scenario-of.ts';
import type { ScenarioDocument, WrittenDocument } from './syntax/document.ts';
import type { Named } from './syntax/named.ts';
import { encodeDocument, yamlOf } from './write-scenario.ts';

type Options = Readonly<Record<string, unknown>>;

/** Options of a topology, and of workloads by name, in scenario file syntax. */
export interface OptionChanges {
  readonly topology?: Options | undefined;
  readonly workloads?: Readonly<Record<string, Options>> | undefined;
}

/** A scenario as YAML, before and after some of its options are changed. */
export interface ChangedScenario {
  readonly before: string;
  readonly after: string;
}

/** Changes options of a scenario's topology and workloads, as a user would in its file. */
export function changedScenario(
  scenario: Scenario,
  { topology = {}, workloads = {} }: OptionChanges,
  folder: string = packageFolder,
): ChangedScenario {
  const before = encodeDocument(inFile(scenario), folder);
  const names = before.workloads.map(chosenName);
  const unknownName = Object.keys(workloads).find((name) => !names.includes(name));
  if (unknownName !== undefined) {
    throw new UsageError(
      `${scenario.name}: expected one of the workloads ${names.join(', ')}, found '${unknownName}'`,
      {
        hint: 'Use the workload names that the scenario file uses.',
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

/**
 * The scenario with changed topology options, in suite syntax. Throws UsageError if they are
 * invalid.
 */
export function withTopologyOptions(scenario: Scenario, options: Options): Scenario {
  const document = inFile(scenario);
  const changed = scenarioOf({ ...document, topology: withOptions(document.topology, options) });
  if ('name' in changed) return changed;
  throw new UsageError(`${scenario.name}: ${changed.map(({ message }) => message).join('; ')}`, {
    hint: 'docs/reference/scenario-settings.md lists the options of each topology.',
  });
}

function inFile(scenario: Scenario): ScenarioDocument {
  const document = documentOf(scenario);
  if (!('because' in document)) return document;
  throw new UsageError(`${scenario.name}: ${document.because.join('; ')}`, {
    hint: 'Options can be changed only in scenarios that `blackstart scenario export` can write as a file.',
  });
}

/** Changes some options of a named recipe. Nested options are merged. */
export function withOptions(named: Named, changes: Options): Named {
  if (Object.keys(changes).length === 0) return named;
  const name = chosenName(named);
  const given = typeof named === 'string' ? {} : named[name];
  return { [name]: merged(isRecord(given) ? given : {}, changes) };
}

/** The recipe's name. */
const chosenName = (named: Named): string =>
  typeof named === 'string' ? named : (Object.keys(named)[0] ?? '');

const merged = (before: Options, changes: Options): Options => ({
  ...before,
  ...Object.fromEntries(
    Object.entries(changes).map(([key, value]) => {
      const was = before[key];
      return [key, isRecord(was) && isRecord(value) ? merged(was, value) : value];
    }),
  ),
});
