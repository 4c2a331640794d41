import { basename, dirname, join, relative } from 'node:path';
import type { LayerFile } from './read/layer.ts';

/**
 * The location of a line in the user's original file, even after files were merged: `galera/my.cnf
 * line 3`.
 */
export function lineLocation(
  { system, name, path, given, home, origins }: LayerFile,
  line: number,
): string {
  const origin = origins?.[line - 1];
  if (home !== undefined) return join(home, origin ?? `${basename(path)} line ${line}`);
  if (given !== undefined && origins === undefined) return `${given} line ${line}`;
  return `${system}/${origin ?? `${name} line ${line}`}`;
}

/** The path below the user's folder and the number of a line, also if several files were read as one. */
export function originOf(
  folder: string,
  { path, origins }: LayerFile,
  line: number,
): { readonly file: string; readonly line: number } {
  const [, name, number] = /^(.*) line (\d+)$/.exec(origins?.[line - 1] ?? '') ?? [];
  const file = relative(folder, name === undefined ? path : join(dirname(path), name));
  return { file, line: number === undefined ? line : Number(number) };
}
