import { lstatSync, readFileSync, readlinkSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, sep } from 'node:path';
import { assertFewFiles, assertFolderSize, readConfig } from '../../clusters/config-files/read.ts';
import { collectProblems } from '../../core/errors/collect-problems.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { savedAs } from '../../core/text/encoding.ts';
import { hasWrongCase, identifyByContent, identifyFile } from './identify-file.ts';
import { withIncluded } from './included-files.ts';
import { inlineIncludes } from './inline-includes.ts';
import type { Layer, LayerFile } from './layer.ts';
import { pathsIn } from './list-files.ts';
import { mergeMachineCopies } from './machine-copies.ts';
import { readableFiles } from './readable-files.ts';
import {
  fileNamesHint,
  isMisplaced,
  reportUnrecognizedFiles,
  reportWrongContent,
} from './unrecognized-files.ts';

/**
 * Reads a folder of configuration files. A file is recognized in a folder named after its system,
 * by a name that only one system uses, or at its usual path below /etc.
 *
 * @param what the name of the folder in error messages: `--candidate`
 */
export const readLayer = (what: string, folder: string, needs: Needs = 'configuration'): Layer =>
  collectProblems(() => layerIn(what, folder, needs));

/** `any file` is enough for a change that may only touch a script or a systemd unit. */
type Needs = 'configuration' | 'any file';

function layerIn(what: string, folder: string, needs: Needs): Layer {
  const all = pathsIn(what, folder).filter((path) => !isHiddenOrReadme(path));
  const known = all.filter((path) => identifyFile(path, all) !== undefined);
  const paths = readableFiles(folder, known, all);
  assertFewFiles(folder, paths);
  assertFolderSize(folder, paths);
  reportUnrecognizedFiles(
    what,
    folder,
    known.length > 0 || needs === 'any file' ? all.filter(hasWrongCase) : all,
  );
  const named = paths.flatMap((path) => recognised(what, folder, path, all));
  const read = withIncluded(named, folder, all).map((file) =>
    inlineIncludes(file, { folder, paths: all }),
  );
  const files = mergeMachineCopies(what, folder, mergeDropIns(read.map(({ file }) => file)));
  if (files.length === 0 && (needs === 'configuration' || all.length === 0)) {
    throw new UsageError(`${what}: expected configuration files, found none in ${folder}`, {
      hint: fileNamesHint(),
    });
  }
  assertEachOnce(what, folder, files);
  const taken = new Set([
    ...read.map(({ file }) => file.path),
    ...read.flatMap(({ inserted }) => inserted).map((path) => join(folder, path)),
  ]);
  const linked = new Set([...taken].flatMap((path) => linkTarget(folder, path)));
  const isRead = (path: string): boolean => taken.has(join(folder, path)) || linked.has(path);
  return {
    folder,
    files,
    read: all.filter(isRead),
    passedOver: all.filter((path) => !isRead(path)),
  };
}

/**
 * The target of a symlink, relative to the folder: `sites-enabled/web` gives `sites-available/web`.
 */
function linkTarget(folder: string, path: string): readonly string[] {
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return [];
  const target = readlinkSync(path);
  if (!isAbsolute(target)) return [relative(folder, join(dirname(path), target))];
  // An absolute link refers to the machine that this copy of /etc came from.
  const root = /^(?:.*\/)?etc\//.exec(relative(folder, path))?.[0] ?? '';
  return target.startsWith('/etc/') ? [`${root}${target.slice('/etc/'.length)}`] : [];
}

/**
 * Whether a file has the main file's name and is not in a `.d` folder. A second such file is
 * another machine's, or an old copy.
 */
const isMain = ({ name, path }: LayerFile): boolean =>
  basename(path) === basename(name) && !dirname(path).endsWith('.d');

/**
 * Concatenates the files that a product reads as one. Files in sub-folders come after the main
 * file.
 */
export function mergeDropIns(files: readonly LayerFile[]): readonly LayerFile[] {
  const steps = ({ path }: LayerFile) => path.split(sep).length;
  const mainOf = (file: LayerFile): LayerFile =>
    files
      .filter(
        (other) =>
          file.kind.joins === true &&
          !isMain(file) &&
          file.system === other.system &&
          file.name === other.name &&
          file.path.startsWith(join(dirname(other.path), sep)),
      )
      .toSorted((one, other) => steps(one) - steps(other))[0] ?? file;
  return [...Map.groupBy(files, mainOf)].map(([main, parts]) => {
    if (parts.length < 2) return main;
    const all = [main, ...parts.filter((part) => part !== main)];
    const nameOf = ({ path }: LayerFile) => relative(dirname(main.path), path);
    return {
      ...main,
      text: all.map(({ text }) => text).join('\n'),
      parts: new Map(all.map((part) => [nameOf(part), part.text])),
      origins: all.flatMap((part) =>
        part.text.split('\n').map((_, index) => `${nameOf(part)} line ${index + 1}`),
      ),
    };
  });
}

const isHiddenOrReadme = (path: string): boolean =>
  path.split('/').some((part) => part.startsWith('.')) || /(^|\/)README[^/]*$/i.test(path);

function recognised(
  what: string,
  folder: string,
  path: string,
  all: readonly string[],
): readonly LayerFile[] {
  const place = identifyFile(path, all);
  if (place === undefined || isMisplaced(what, path)) return [];
  const full = join(folder, path);
  const text = readConfig(full);
  reportWrongContent(what, path, text, place.kind);
  const found = identifyByContent(place, text);
  // An unreadable file has already been reported.
  const saved = text === '' ? undefined : savedAs(readFileSync(full));
  return [
    {
      ...found,
      path: full,
      text,
      ...(!path.endsWith(found.name) && { given: path }),
      ...(saved !== undefined && { saved }),
    },
  ];
}

function assertEachOnce(what: string, folder: string, files: readonly LayerFile[]): void {
  const nameOf = ({ system, name }: LayerFile) => `${system}/${name}`;
  for (const [name, same] of Map.groupBy(files, nameOf)) {
    if (same.length < 2) continue;
    const found = same.map(({ path }) => relative(folder, path));
    throw new UsageError(
      `${what}: expected each file once, found ${same.length === 2 ? 'two' : same.length} for ${name}: ${found.join(' and ')}`,
      {
        hint: 'A machine reads only one of them. Remove the other.',
      },
    );
  }
}
