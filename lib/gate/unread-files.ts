import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileKinds } from '../configuration/file-kinds.ts';
import { isThere } from '../configuration/is-there.ts';
import type { Layer } from '../configuration/layer.ts';

/** Files that decide how a product is started, that nothing here reads, and that the candidate has otherwise than today. */
export const unreadFiles = (candidate: Layer, baseline: Layer | undefined): readonly string[] =>
  changedStartFiles(candidate, baseline).flatMap(({ path, matters }) => (matters ? [path] : []));

interface StartFile {
  readonly path: string;
  /** Not where it differs in comments, or in what is a site's. */
  readonly matters: boolean;
}

export function changedStartFiles(
  { folder, passedOver }: Layer,
  baseline: Layer | undefined,
): readonly StartFile[] {
  if (baseline === undefined) return [];
  const kinds = fileKinds();
  return passedOver.flatMap((path) => {
    const kind = kinds.find(({ startedBy }) => startedBy?.test(path));
    if (kind === undefined) return [];
    const [was, is] = [textOf(baseline.folder, path), textOf(folder, path)];
    const { decidedAtStart = (text: string) => text } = kind;
    return was === is ? [] : [{ path, matters: decidedAtStart(was) !== decidedAtStart(is) }];
  });
}

const textOf = (home: string, path: string): string =>
  isThere(home, path) ? readFileSync(join(home, path), 'utf8') : '';
