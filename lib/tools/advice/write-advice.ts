import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { encodeText } from '../../core/text/encoding.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { writeConfigFolder, writeReportFile } from '../../run/store/report-file.ts';
import { changedScenario } from '../../scenario/files/changed-scenario.ts';
import type { Advice } from './advise.ts';

/** The result of testing one piece of advice with the gate. */
export interface AdviceTestResult {
  /** Whether the gate passed and showed that an outage is shorter. */
  readonly holds: boolean;
  readonly because: string;
  /** The path of the gate's HTML report. */
  readonly page: string;
}

export interface WrittenAdvice extends Advice {
  /** Contains the complete changed files, so it can be used as the gate's candidate. */
  readonly folder: string;
  /** The lines that change, without secrets. */
  readonly patch: string;
  readonly proven?: AdviceTestResult;
}

/** Writes each change to its own folder, and deletes earlier advice. */
export function writeAdvice(
  all: readonly Advice[],
  scenario: Scenario,
  below: string,
): readonly WrittenAdvice[] {
  rmSync(below, { recursive: true, force: true });
  return all.map((advice, index) => {
    const folder = join(below, `${index + 1}`);
    const files = filesOf(advice, scenario, folder);
    const written = { ...advice, ...files, folder, patch: patchOf(files) };
    if (advice.options === undefined)
      return { ...written, folder: writeConfigFolder(folder, files.after) };
    for (const [name, text] of files.after) writeReportFile(join(folder, name), text, encodeText);
    return written;
  });
}

type Files = Pick<Advice, 'before' | 'after'>;

/**
 * The changed files, by their paths in the folder. A topology option is written as a change to the
 * scenario file.
 */
function filesOf(advice: Advice, scenario: Scenario, folder: string): Files {
  const { system, options } = advice;
  const written = options && changedScenario(scenario, { topology: options }, folder);
  const of = (side: keyof Files) =>
    new Map(
      written
        ? [['scenario.yaml', written[side]]]
        : [...advice[side]].map(([name, text]) => [`${system}/${name}`, text]),
    );
  return { before: of('before'), after: of('after') };
}

function patchOf({ before, after }: Files): string {
  const options = { context: 0, headerOptions: FILE_HEADERS_ONLY };
  const patches = [...after].map(([name, text]) => {
    const [from, to] = [`a/${name}`, `b/${name}`];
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
