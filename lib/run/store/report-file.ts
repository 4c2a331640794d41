import { mkdirSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import type { HarnessError } from '../../core/errors/errors.ts';
import { storingResult, writing } from '../../core/errors/write-errors.ts';
import { encodeText } from '../../core/text/encoding.ts';
import { addSecrets, withoutAnySecret } from '../../core/text/known-secrets.ts';
import { maskFile } from '../../core/text/mask-file.ts';
import { secretsIn } from '../../core/text/secrets.ts';
import { keepUnmasked } from '../../core/user-files/unmasked-copies.ts';
import {
  type AppendedFile,
  type AppendedFileOptions,
  appendLines,
  openAppendedFile,
} from '../recording/appended-file.ts';
import { replaceFile } from './replace-file.ts';

// Every file in a reports folder is written here, with its secrets masked. lib/tidy.test.ts allows no other way.
// A write that fails leaves no half-written file or line, and its error names the folder and the cause.

/** Writes a file atomically, and creates its folder. A scenario that loses a secret still runs on this host. */
export function writeReportFile(
  path: string,
  text: string,
  encode: (text: string) => Buffer = Buffer.from,
): void {
  const masked = maskFile(path, text).text;
  writing(path, () => {
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, encode(masked));
  });
  if (masked !== text && extname(path) === '.yaml') keepUnmasked(path, text);
}

/** Writes a file that shows a result. A failure does not keep the command from printing that result, and is returned. */
export const writeResultFile = (path: string, text: string): HarnessError | undefined =>
  storingResult(() => writeReportFile(path, text));

/** Appends whole lines in one write. */
export const appendToReportFile = (path: string, lines: string): void =>
  writing(path, () => appendLines(path, maskFile(path, lines).text));

/** Opens a file to which whole lines are appended in the background. */
export function openReportFile(path: string, options: AppendedFileOptions): AppendedFile {
  const file = openAppendedFile(path, options);
  return {
    ...file,
    append: (lines) => file.append(maskFile(path, lines).text),
    appendAndSync: (lines) => file.appendAndSync(maskFile(path, lines).text),
  };
}

/** Other files may be keys, which masking cannot recognise. */
export const SETTINGS_FILE = /\.(?:conf|config|cnf|cfg|ini|ya?ml|xml|crm)$/;

/**
 * Writes configuration files that a run will read, and returns their folder. Masking would change what the product
 * does. So if one may have a secret, they are all kept outside the reports.
 */
export function writeConfigFolder(folder: string, texts: ReadonlyMap<string, string>): string {
  addSecrets([...texts.values()].flatMap(secretsIn));
  const isPublic = ([name, text]: readonly [string, string]): boolean =>
    SETTINGS_FILE.test(name) &&
    withoutAnySecret(text) === text &&
    maskFile(name, text).text === text;
  if ([...texts].every(isPublic)) {
    for (const [name, text] of texts) writeReportFile(join(folder, name), text, encodeText);
    return folder;
  }
  const note = `${folder}.txt`;
  writeReportFile(
    note,
    'These files may have secrets. They are in ~/.cache/blackstart/unmasked.\n',
  );
  return keepUnmasked(note, texts);
}
