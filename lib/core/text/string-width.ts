import { createRequire } from 'node:module';

let loaded: typeof import('string-width') | undefined;

/** The number of terminal columns of a text. The package is loaded on demand, because its patterns are slow to compile. */
export function stringWidth(text: string): number {
  loaded ??= createRequire(import.meta.url)('string-width') as typeof import('string-width');
  return loaded.default(text);
}
