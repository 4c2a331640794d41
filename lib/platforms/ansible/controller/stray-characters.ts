import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { savedAs } from '../../../core/text/encoding.ts';
import {
  type InvisibleCharacter,
  invisibleCharacters,
} from '../../../core/text/invisible-characters.ts';
import { warnOnce } from '../../../core/text/warn-once.ts';
import { shortList } from '../../../core/text/wording.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import { ProjectRejectedError } from '../../../model/deployment/project.ts';
import type { Provisioner } from '../plan.ts';
import { configPaths, pathFrom } from '../project/config.ts';
import { sourceOf } from '../project/layout.ts';

const REMEDY = 'Type plain spaces there, and save the file as UTF-8 without a byte-order mark.';

/** The files are not corrected, because the user's own Ansible misreads them too. */
export function warnOfStrayCharacters(provisioner: Provisioner): void {
  const cause = describe(provisioner, inventoryFiles(provisioner));
  if (cause !== undefined) warnOnce(`${cause}. ${REMEDY}`);
}

/** Adds the invisible characters of the inventories, and of the files that it names, to a UsageError of `read`. */
export function namingStrayCharacters<T>(provisioner: Provisioner, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const { files, workingFolder } = provisioner;
    const named = files.filter((name) =>
      error.message.includes(`${relative(workingFolder, name)}:`),
    );
    const cause = describe(provisioner, [...new Set([...named, ...inventoryFiles(provisioner)])]);
    if (cause === undefined) throw error;
    const Kind = error instanceof ProjectRejectedError ? ProjectRejectedError : UsageError;
    throw new Kind(`${cause}. The error: ${error.message}`, {
      hint: `${REMEDY} If the error remains: ${error.hint}`,
      cause: error,
    });
  }
}

const INVENTORY_OPTION = /(?:^|\s)(?:-i\s*|--inventory(?:-file)?[=\s]+)["']?([^\s"']+)/g;

/** The inventories, the files of their variables, and the ansible.cfg that may name them. */
function inventoryFiles(provisioner: Provisioner): readonly string[] {
  const { files, inventories, commands, environment } = provisioner;
  const pathOf = (name: string): string => sourceOf(provisioner, name);
  const folder = pathOf(provisioner.workingFolder);
  const config = pathFrom(folder, environment['ANSIBLE_CONFIG'] ?? 'ansible.cfg');
  const options = [...commands, ...provisioner.arguments].join(' ').matchAll(INVENTORY_OPTION);
  const others = [
    ...options.map(([, path = '']) => path),
    ...(environment['ANSIBLE_INVENTORY']?.split(',') ?? []),
  ];
  const given = [...inventories.map(pathOf), ...others.map((path) => pathFrom(folder, path))];
  const places = [config, ...(given.length > 0 ? given : configPaths(config, folder).inventories)];
  return files.filter(
    (name) =>
      !/\.(md|txt|rst|orig|bak|py|sh)$|(^|\/)ansible_collections\//.test(name) &&
      (VARIABLES.test(name) || places.some((place) => isWithin(pathOf(name), place))),
  );
}

const VARIABLES = /(^|\/)(group|host)_vars\//;

/** It quotes no line, which may have a password. */
function describe(provisioner: Provisioner, names: readonly string[]): string | undefined {
  const found = names.flatMap((name) => {
    const [path, shown] = [sourceOf(provisioner, name), relative(provisioner.workingFolder, name)];
    const text = smallTextAt(path);
    if (text === undefined) return [];
    const saved = savedAs(readFileSync(path));
    if (saved === 'UTF-16') return `the encoding UTF-16 of ${shown}`;
    return strayIn(name, saved === 'marked' ? `\ufeff${text}` : text).map(
      ({ line, column, what }) => `${what} at ${shown}:${line}:${column}`,
    );
  });
  return found.length === 0 ? undefined : `Ansible may misread ${shortList(found, 3)}`;
}

const COMMENTS_AND_QUOTES = /(?<=^|[ \t])[#;].*|"[^"\n]*"|'[^'\n]*'/gm;

/** Python strips every kind of space from the ends of a line. */
const HARMLESS_IN_INI = /^\p{Zs}+|\p{Zs}+$/gmu;

/**
 * The places in YAML where such a character does no harm: a leading byte-order mark, a block scalar, and the inside of
 * a plain value.
 */
const HARMLESS_IN_YAML =
  /^(?<!\n)\ufeff(?!\$ANSIBLE_VAULT)|(?<=^\ufeff?( *)[\w.-]+: +)(?:[|>].*(?:\r?\n(?:\1 .*)?)*|[\p{L}\d].*[\p{L}\d\p{P}])/gmu;

function strayIn(name: string, text: string): readonly InvisibleCharacter[] {
  const isYaml =
    /\.(ya?ml|json)$/.test(name) || VARIABLES.test(name) || /^\ufeff?(---|\w+:)\s*$/m.test(text);
  const blank = (part: string): string => part.replaceAll(/./g, ' ');
  return invisibleCharacters(
    text
      .replaceAll(isYaml ? HARMLESS_IN_YAML : HARMLESS_IN_INI, blank)
      .replaceAll(COMMENTS_AND_QUOTES, blank),
  );
}
