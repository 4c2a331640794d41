import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../core/errors/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { suggestion } from '../../core/text/suggest.ts';
import { importUserFile } from '../../core/user-files/import.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';

/** The suites that come with Blackstart. */
export const ownSuites = join(packageFolder, 'suites');

/** Every scenario that the files of a folder export, in the order of files and exports. */
export async function loadScenarios(folder: string = ownSuites): Promise<readonly Scenario[]> {
  const modules = await importSuites(folder);
  const scenarios = modules.flatMap((exported) => Object.values(exported).filter(isScenario));
  assertDistinct(scenarios, folder);
  return scenarios;
}

/**
 * Loads suites until each of these names is found. Importing a suite builds all of its scenarios, so the built-in suites
 * are imported one by one. Those of the system with which a name begins come first.
 */
export async function loadScenariosNamed(
  names: readonly string[],
  folder: string | undefined,
): Promise<readonly Scenario[]> {
  if (names.length === 0) return [];
  if (folder !== undefined) return loadScenarios(folder);
  const isLikely = (file: string): boolean => names.some((name) => name.startsWith(dirname(file)));
  const files = suiteFiles(ownSuites);
  const found: Scenario[] = [];
  for (const file of new Set([...files.filter(isLikely), ...files])) {
    found.push(...Object.values(await importUserFile(join(ownSuites, file))).filter(isScenario));
    if (names.every((name) => found.some((scenario) => scenario.name === name))) break;
  }
  return found;
}

/** Whether a name begins with a system of the built-in suites, as that of each built-in scenario does. */
export const mayBeBuiltIn = (name: string): boolean =>
  [...filesIn(ownSuites), ...WITHOUT_FOLDER].some((system) => name.startsWith(`${system}-`));

/** The systems whose scenarios are in the folder of another. */
const WITHOUT_FOLDER: readonly string[] = ['haproxy', 'lvs', 'valkey'];

/** The scenarios of one folder of the built-in suites. */
export const scenariosOfSuite = (name: string): Promise<readonly Scenario[]> =>
  loadScenarios(join(ownSuites, name));

/** Imports the suite files of a folder, sorted by name. */
export const importSuites = (folder: string): Promise<readonly Record<string, unknown>[]> =>
  Promise.all(suiteFiles(folder).map((file) => importUserFile(join(folder, file))));

/** Rejects duplicate names, because only one of those scenarios could be run. */
function assertDistinct(scenarios: readonly Scenario[], folder: string): void {
  const names = scenarios.map(({ name }) => name);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice === undefined) return;
  throw new UsageError(`${folder}: expected unique scenario names, found two named '${twice}'`, {
    hint: 'Rename one of them: `blackstart run` and reports identify a scenario by its name.',
  });
}

/** The scenarios with these names, or a UsageError that suggests a name. */
export function chooseScenarios(
  scenarios: readonly Scenario[],
  names: readonly string[],
): readonly Scenario[] {
  return names.map((name) => {
    const found = scenarios.find((scenario) => scenario.name === name);
    if (found !== undefined) return found;
    const known = scenarios.map((scenario) => scenario.name);
    throw new UsageError(
      `expected the name of a scenario, found '${name}'; ${suggestion(name, known)}`,
      {
        hint: '`blackstart list` shows the scenarios.',
      },
    );
  });
}

function suiteFiles(folder: string): readonly string[] {
  const files = resolve(folder) === ownSuites ? ownFiles() : filesIn(folder);
  const suites = files.filter((file) => /\.[jt]s$/.test(file) && !/\.(test|d)\.[jt]s$/.test(file));
  if (suites.length > 0) return suites;
  throw new UsageError(`expected a folder with suites (*.ts), found none in ${folder}`, {
    hint: 'Choose another folder with --suites, or omit the option to use the bundled suites.',
  });
}

const filesIn = (folder: string): readonly string[] =>
  existsSync(folder) ? readdirSync(folder).toSorted() : [];

/** The folders of suites/ that hold no scenario for `blackstart list`. */
const NOT_LISTED: readonly string[] = ['advice', 'bench', 'runner', 'smoke', 'support'];

/** The built-in suites have a folder for each system. A user's sub-folders are not searched. */
const ownFiles = (): readonly string[] =>
  readdirSync(ownSuites, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !NOT_LISTED.includes(entry.name))
    .flatMap(({ name }) => filesIn(join(ownSuites, name)).map((file) => join(name, file)))
    .toSorted();

function isScenario(value: unknown): value is Scenario {
  return typeof value === 'object' && value !== null && 'topology' in value && 'schedule' in value;
}
