import { dirname, resolve } from 'node:path';
import { ProjectRejectedError } from '../../core/deployment/project.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { relativeTo } from '../../core/schema/folder.ts';
import { valueAt } from '../../core/schema/path.ts';
import { isRecord } from '../../core/text/json.ts';
import { products } from '../../systems/index.ts';
import { bareDurations } from './problems/bare-durations.ts';
import { checkValidParts } from './problems/check-valid-parts.ts';
import { schemaProblems } from './problems/from-schema.ts';
import type { Problem } from './problems/problem.ts';
import { scenarioOf } from './scenario-of.ts';
import { type Entry, entriesOf, splitReference } from './several-scenarios.ts';
import { documentSchema } from './syntax/document.ts';
import { type GateSettings, gateSettingsSchema } from './syntax/gate-settings.ts';
import { readYamlFile, type YamlFile } from './yaml-file.ts';

const hint =
  'docs/scenarios.md shows a complete file; docs/scenario.schema.json enables completion in editors.';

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
    throw refuse(problems, 'docs/gate-project.md describes the settings of the gate.');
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
