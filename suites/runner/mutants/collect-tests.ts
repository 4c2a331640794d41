import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';

// Test files get this module in place of vitest. Only `expect` works outside a vitest worker.
export { expect } from 'vitest';

export interface CollectedTest {
  /** The names of its groups, and its own. Placeholders such as `%s` are not filled in. */
  readonly name: string;
  readonly run: () => unknown;
}

type Body = (...row: unknown[]) => unknown;
type Declare = (name: string, body: Body) => void;
type Table = (rows: readonly unknown[]) => Declare;

const groups: string[] = [];
const collected: CollectedTest[] = [];
let imports = 0;

/** Evaluates a test file anew, and returns its tests. The modules that it imports stay loaded. */
export async function collectTests(file: string): Promise<readonly CollectedTest[]> {
  groups.length = 0;
  collected.length = 0;
  imports += 1;
  const hooks = registerHooks({
    resolve: (name, context, next) => next(name === 'vitest' ? import.meta.url : name, context),
  });
  try {
    await import(`${pathToFileURL(file)}?${imports}`);
    return [...collected];
  } finally {
    hooks.deregister();
  }
}

export const test = withTables((name, run) => {
  collected.push({ name: [...groups, name].join(' > '), run });
});

export const describe = withTables((name, body) => {
  groups.push(name);
  body();
  groups.pop();
});

function withTables(declare: Declare): Declare & Record<'each' | 'for', Table> {
  const forRows: Table = (rows) => (name, body) => {
    for (const [index, row] of rows.entries()) declare(`${name} [${index}]`, () => body(row));
  };
  const each: Table = (rows) => (name, body) =>
    forRows(rows)(name, rows.every(Array.isArray) ? (row) => body(...(row as unknown[])) : body);
  return Object.assign(declare, { each, for: forRows });
}
