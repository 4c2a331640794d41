import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { withoutSecrets } from '../core/secrets.ts';
import type { Advice } from './advise.ts';
import { writeFiles } from './write-files.ts';

/** What a gate made of a piece of advice. */
export interface Proven {
  /** Whether it passed, and an outage is shown to be shorter. */
  readonly holds: boolean;
  readonly because: string;
  /** The gate's own page. */
  readonly page: string;
}

export interface WrittenAdvice extends Advice {
  /** With the files that change, whole: a candidate for the gate. */
  readonly folder: string;
  /** The lines that change, without secrets. */
  readonly patch: string;
  readonly proven?: Proven;
}

/** Writes each change into a folder of its own, in place of earlier advice. */
export function writeAdvice(all: readonly Advice[], below: string): readonly WrittenAdvice[] {
  rmSync(below, { recursive: true, force: true });
  return all.map((advice, index) => {
    const folder = join(below, `${index + 1}`);
    writeFiles(join(folder, advice.system), advice.after);
    return { ...advice, folder, patch: patchOf(advice) };
  });
}

function patchOf({ system, before, after }: Advice): string {
  const options = { context: 0, headerOptions: FILE_HEADERS_ONLY };
  const patches = [...after].map(([name, text]) => {
    const [from, to] = [`a/${system}/${name}`, `b/${system}/${name}`];
    return createTwoFilesPatch(
      from,
      to,
      before.get(name) ?? '',
      text,
      undefined,
      undefined,
      options,
    );
  });
  return withoutSecrets(patches.join('')).text.trimEnd();
}
