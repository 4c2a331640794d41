import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { fileKinds } from '../../configuration/file-kinds.ts';
import type { Files } from '../../configuration/files.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';

/** A file that differs. */
export interface Change {
  readonly system: string;
  /** `system/name`. */
  readonly path: string;
  /** A unified diff that `patch -p1` accepts. */
  readonly patch: string;
}

/** The files that differ from the baseline, sorted by path. */
export function changesBetween(baseline: Files, candidate: Files): readonly Change[] {
  const paths = [...new Set([...baseline.keys(), ...candidate.keys()])].toSorted();
  return paths.flatMap((path) => {
    const [before, after] = [baseline, candidate].map((files) =>
      withoutHarnessLines(path, files.get(path)),
    );
    if (before === undefined || after === undefined || before === after) return [];
    const system = path.split('/')[0] ?? '';
    const from = baseline.has(path) ? `baseline/${path}` : '/dev/null';
    return [{ system, path, patch: patchOf({ path, from, before, after }) }];
  });
}

/** A file's text without the lines that were added for the harness. */
function withoutHarnessLines(path: string, text = ''): string {
  const [system = '', ...rest] = path.split('/');
  const name = rest.join('/');
  const kind = fileKinds().find((one) => one.system === system && one.inFolder.test(name));
  return kind?.ofHarness === undefined ? text : text.replaceAll(kind.ofHarness, '');
}

export interface PatchOptions {
  readonly path: string;
  /** The old file's name in the diff header. */
  readonly from: string;
  readonly before: string;
  readonly after: string;
}

/** Two texts as a unified diff, without their secrets. */
export function patchOf({ path, from, before, after }: PatchOptions): string {
  const to = `candidate/${path}`;
  const patch = createTwoFilesPatch(from, to, before, after, undefined, undefined, {
    context: 3,
    headerOptions: FILE_HEADERS_ONLY,
  });
  return withoutSecrets(patch).text.trimEnd();
}
