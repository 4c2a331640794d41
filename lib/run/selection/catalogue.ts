import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../core/package-folder.ts';
import { PROJECT_FILE } from '../../core/user-files/project-file.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';

/** What a built-in scenario is for. */
export interface Purpose {
  /** It tests a product, is a fixture of the gate, or tests Blackstart itself. */
  readonly purpose: 'product' | 'gate' | 'self-test';
  /** The measures on which it must fail, because it demonstrates a failure. Empty for other scenarios. */
  readonly expectedToFail: readonly string[];
}

/** What `blackstart list` shows of a scenario. Only a built-in one has a purpose. */
export interface Entry extends Pick<Scenario, 'name' | 'title'>, Partial<Purpose> {
  /** The system that it tests. A topology of several systems is listed under its own name. */
  readonly system: string;
}

/** Generated from the suites, which take seconds to load, and from their tests, which the package does not contain. */
export const CATALOGUE: string = join(packageFolder, 'fixtures', 'catalogue.jsonl');

/** The entries of the built-in scenarios. */
export const readCatalogue = (): readonly (Entry & Purpose)[] =>
  readFileSync(CATALOGUE, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

/** The purpose of each built-in scenario, by its name. */
export const builtInPurposes = (): ReadonlyMap<string, Purpose> =>
  new Map(
    readCatalogue().map(({ name, purpose, expectedToFail }) => [name, { purpose, expectedToFail }]),
  );

export function entryOf({ name, title, topology }: Scenario, purpose: Purpose | undefined): Entry {
  const [only, ...others] = topology.systems;
  const system = only !== undefined && others.length === 0 ? only.name : topology.name;
  return { name, title, system, ...purpose };
}

/** Whether a command line without a scenario means every built-in one. */
export const meansAllBuiltIn = (names: readonly string[], suites: string | undefined): boolean =>
  names.length === 0 && suites === undefined && !existsSync(PROJECT_FILE);
