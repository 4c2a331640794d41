import { UsageError } from '../../core/errors/errors.ts';
import type { Layer, LayerFile } from './layer.ts';

/** Whether a file has only blank lines and comments. A full disk can cause this. */
export const isEmpty = ({ text }: Pick<LayerFile, 'text'>): boolean =>
  text.split('\n').every((line) => /^\s*([#!;%].*)?$/.test(line));

/**
 * Rejects empty files if their product does nothing without settings: there is nothing to predict
 * or run.
 */
export function assertNoneEmpty(what: string, { files }: Pick<Layer, 'files'>): void {
  const found = files.flatMap((file) => {
    const { system, name, given, kind } = file;
    if (kind.whenEmpty === undefined || !isEmpty(file)) return [];
    return [`${given ?? `${system}/${name}`}: the file is empty, and ${kind.whenEmpty}`];
  });
  if (found.length === 0) return;
  throw new UsageError(`${what}: ${found.join('\n  ')}`, {
    hint: 'Provide the file as it is deployed on your machines, or leave it out.',
  });
}
