import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../../core/errors/errors.ts';
import { PROJECT_FILE } from '../../core/user-files/project-file.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { readScenarios } from '../../scenario/files/read-scenario.ts';
import { isFileReference } from '../../scenario/files/several-scenarios.ts';
import { chooseScenarios, loadScenarios, loadScenariosNamed, mayBeBuiltIn } from './suites.ts';

/**
 * The scenarios on a command line, in its order. Each argument is a scenario name, a YAML or JSON
 * file, or a folder of such files. Without arguments, those of blackstart.yaml if this folder has one,
 * or else all scenarios of the suites.
 */
export async function namedScenarios(
  names: readonly string[],
  suites: string | undefined,
): Promise<readonly Scenario[]> {
  const hasProject = suites === undefined && existsSync(PROJECT_FILE);
  if (names.length === 0) return hasProject ? readScenarios(PROJECT_FILE) : loadScenarios(suites);
  const bare = names.filter((name) => !isPath(name));
  const ofSuites = await loadScenariosNamed(hasProject ? bare.filter(mayBeBuiltIn) : bare, suites);
  const others = bare.filter((name) => !isAmong(ofSuites, name) && !isFolder(name));
  const ofProject = hasProject && others.length > 0 ? readScenarios(PROJECT_FILE) : [];
  // The error for an unknown name suggests the similar ones of all scenarios.
  const known = others.every((name) => isAmong(ofProject, name))
    ? ofSuites
    : await loadScenarios(suites);
  return eachOf(names, (name) =>
    isAmong(known, name)
      ? chooseScenarios(known, [name])
      : (scenariosAt(name) ?? chooseScenarios([...ofProject, ...known], [name])),
  );
}

const isAmong = (scenarios: readonly Scenario[], name: string): boolean =>
  scenarios.some((scenario) => scenario.name === name);

/** The scenarios of a file, or of the files of a folder. Undefined if the argument can only be a name. */
export const scenariosAt = (name: string): readonly Scenario[] | undefined =>
  isPath(name) || isFolder(name) ? eachOf(filesAt(name), readScenarios) : undefined;

/** Reads each argument, and reports the problems of all of them in one error. */
function eachOf(
  names: readonly string[],
  read: (name: string) => readonly Scenario[],
): readonly Scenario[] {
  const refusals: UsageError[] = [];
  const scenarios = names.flatMap((name) => {
    try {
      return read(name);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusals.push(error);
      return [];
    }
  });
  const [first, ...more] = refusals;
  if (first === undefined) return scenarios;
  if (more.length === 0) throw first;
  throw new UsageError(refusals.map(({ message }) => message).join('\n'), {
    hint: [...new Set(refusals.map(({ hint }) => hint))].join(' '),
    cause: new AggregateError(refusals),
  });
}

/** No scenario name has this form. */
const isPath = (name: string): boolean =>
  isFileReference(name) || isProgram(name) || name === '.' || name.includes('/');

const isProgram = (path: string): boolean => /\.[jt]s$/.test(path) && !isFolder(path);

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/**
 * The file itself, or the files of a folder. Dot files belong to editors and the OS, and are
 * skipped.
 */
function filesAt(path: string): readonly string[] {
  if (isProgram(path)) {
    throw new UsageError(`${path}: expected a YAML or JSON file, found a program`, {
      hint: `For the scenarios that it exports, name its folder: --suites ${dirname(path)}`,
    });
  }
  if (!isFolder(path)) return [path];
  const files = readdirSync(path)
    .filter((name) => isFileReference(name) && !name.startsWith('.'))
    .toSorted();
  if (files.length > 0) return files.map((name) => join(path, name));
  throw new UsageError(`${path}: expected a folder with scenarios (*.yaml, *.json), found none`, {
    hint: 'blackstart scenario export galera-kill prints an example. For a folder of suites, use --suites.',
  });
}
