import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { products } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { relativeTo } from '../../core/schema/folder.ts';
import { type Path, valueAt } from '../../core/schema/path.ts';
import { isRecord } from '../../core/text/json.ts';
import { ProjectRejectedError } from '../../model/deployment/project.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { bareDurations } from './problems/bare-durations.ts';
import { schemaProblems } from './problems/from-schema.ts';
import type { Problem } from './problems/problem.ts';
import { buildParts, scenarioOf } from './scenario-of.ts';
import { type Entry, entriesOf, splitReference } from './several-scenarios.ts';
import { documentSchema } from './syntax/document.ts';
import { type GateSettings, gateSettingsSchema } from './syntax/gate-settings.ts';
import type { Named } from './syntax/named.ts';
import { readYamlFile, type YamlFile } from './yaml-file.ts';

const hint =
  'docs/guides/scenarios.md shows a complete file; docs/scenario.schema.json enables completion in editors.';

/** Reads the first scenario of a file, or the one that `path#name` names. See `readScenarios`. */
export function readScenario(reference: string): Scenario {
  return firstOf(reference, readScenarios(reference));
}

/**
 * Reads the scenarios of a file in YAML or JSON, or the one that `path#name` names. Folders in it are
 * relative to the file.
 *
 * @throws UsageError with the file, line, value and expected value of each problem
 */
export function readScenarios(reference: string): readonly Scenario[] {
  return scenariosIn(reference, (document) => document);
}

/** Reads the scenario that any release has stored with a run. */
export function readStoredScenario(path: string): Scenario {
  return firstOf(path, scenariosIn(path, upgradeDocument));
}

function firstOf(reference: string, [first]: readonly Scenario[]): Scenario {
  if (first === undefined) throw new RangeError(`${reference} has no scenario`);
  return first;
}

/** Earlier releases stored two keys under other names, and a fraction of a millisecond without its unit. */
function upgradeDocument(stored: unknown): unknown {
  const document: unknown = JSON.parse(
    JSON.stringify(stored)
      .replaceAll('"lanes":', '"clients":')
      .replaceAll('"ofBlow":', '"ofFault":'),
  );
  for (const { path } of bareDurations(documentSchema(), document))
    Object(valueAt(document, path.slice(0, -1)))[String(path.at(-1))] += 'ms';
  return document;
}

function scenariosIn(
  reference: string,
  upgrade: (document: unknown) => unknown,
): readonly Scenario[] {
  const [path, wanted] = splitReference(reference);
  const { entries, refuse } = readEntries(path);
  const problems: Problem[] = [];
  const scenarios = entries
    .filter(({ name }) => wanted === undefined || (name ?? wanted) === wanted)
    .flatMap(({ document, name, locate }) => {
      const built = relativeTo(dirname(resolve(path)), () => build(upgrade(document)));
      if (!('name' in built)) {
        problems.push(...built.map(locate));
        return [];
      }
      return { ...built, file: name === undefined ? path : `${path}#${name}` };
    });
  if (problems.length > 0) {
    const error = refuse(problems, hintFor(problems));
    const isRejected = problems.some(({ isProjectRejected }) => isProjectRejected);
    throw isRejected ? new ProjectRejectedError(error.message, { hint: error.hint }) : error;
  }
  if (wanted === undefined || scenarios[0]?.name === wanted) return scenarios;
  const names = entries.map(({ name }) => name ?? scenarios[0]?.name);
  throw new UsageError(
    `${path}: expected one of its scenarios (${names.join(', ')}), found '${wanted}'`,
    {
      hint: `Give only ${path} for all of them.`,
    },
  );
}

interface FileEntries extends Pick<YamlFile, 'refuse'> {
  readonly entries: readonly Entry[];
  readonly gate: GateSettings;
}

/** The scenarios of a file as they are written, and its settings for the gate. No project is read. */
export function readEntries(path: string): FileEntries {
  const { value, refuse } = readYamlFile(path, { what: 'a scenario file', hint });
  const { gate, ...rest } = isRecord(value) ? value : {};
  const { data, error } = gateSettingsSchema.safeParse({ gate });
  if (error !== undefined) {
    const problems = schemaProblems(gateSettingsSchema, { gate }, error.issues);
    throw refuse(problems, 'docs/guides/gate.md describes the settings of the gate.');
  }
  const entries = entriesOf(gate === undefined ? value : rest);
  if ('message' in entries) throw refuse([entries]);
  return { entries, gate: data.gate ?? {}, refuse };
}

const hintFor = (problems: readonly Problem[]): string =>
  products.find(({ name }) =>
    problems.every(({ path }) => path[path.indexOf('topology') + 1] === name),
  )?.settingsHint ?? hint;

function build(document: unknown): Scenario | readonly Problem[] {
  const checked = documentSchema().safeParse(document);
  const bare = bareDurations(documentSchema(), document);
  if (checked.success) return bare.length > 0 ? bare : scenarioOf(checked.data);
  const problems = schemaProblems(documentSchema(), document, checked.error.issues);
  return [...problems, ...bare, ...checkValidParts(problems, document)];
}

/**
 * Cross-checks the valid parts of a document that failed its schema, so that the user sees all
 * problems at once.
 */
function checkValidParts(known: readonly Problem[], document: unknown): readonly Problem[] {
  const { topology, workloads, setup, schedule, expect } = documentSchema().shape;
  const sound = <Part>(schema: z.ZodType<Part>, path: Path): Part | undefined => {
    const isRefused = known.some((problem) => path.every((part, at) => part === problem.path[at]));
    return isRefused ? undefined : schema.safeParse(valueAt(document, path)).data;
  };
  const each = <Part>({ element }: z.ZodArray<z.ZodType<Part>>, key: string) => {
    const entries = valueAt(document, [key]);
    return Array.isArray(entries) ? entries.map((_, index) => sound(element, [key, index])) : [];
  };
  const found: Problem[] = [];
  const parts = {
    topology: sound(topology, ['topology']),
    workloads: each(workloads, 'workloads'),
    setup: each(setup.unwrap(), 'setup'),
    schedule: each(schedule, 'schedule'),
    expect: each(expect, 'expect'),
  };
  buildParts(parts, namedIn(document), (...problems) => found.push(...problems));
  return found;
}

/** The named topology, even if its settings are invalid. */
function namedIn(document: unknown): Named | undefined {
  const named = z.union([z.string(), z.record(z.string(), z.unknown())]);
  return named.safeParse(valueAt(document, ['topology'])).data;
}
