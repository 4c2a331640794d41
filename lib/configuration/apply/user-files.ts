import { readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import {
  assertFewFiles,
  assertFolderSize,
  notReadable,
  readConfig,
} from '../../clusters/config-files/read.ts';
import { type Configs, withConfig } from '../../clusters/config-files/with-config.ts';
import { collectProblems, reportProblem } from '../../core/errors/collect-problems.ts';
import { encodeText } from '../../core/text/encoding.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { configuredAs, type Topology } from '../../model/scenario/topology.ts';
import { differenceLine } from '../changes/difference.ts';
import { notInRun } from '../changes/not-in-run.ts';
import { knownSystems } from '../file-kinds.ts';
import { type Files, filesOf, ownFiles } from '../files.ts';
import {
  type FileIdentity,
  hasWrongCase,
  identifyByContent,
  identifyFile,
} from '../read/identify-file.ts';
import { withIncluded } from '../read/included-files.ts';
import { inlineIncludes } from '../read/inline-includes.ts';
import type { Layer, LayerFile } from '../read/layer.ts';
import { isExistingFile, pathsIn } from '../read/list-files.ts';
import { mergeMachineCopies } from '../read/machine-copies.ts';
import { readByName } from '../read/read-by-name.ts';
import { mergeDropIns } from '../read/read-layer.ts';
import { hasNonUtf8Name, readableFiles } from '../read/readable-files.ts';
import { reportUnrecognizedFiles } from '../read/unrecognized-files.ts';
import { READABLE, writeToCache } from './cache.ts';
import { overlay, pathOf } from './overlay.ts';
import { withOverlaysWinning } from './overlays-win.ts';
import { inReadingOrder } from './reading-order.ts';
import { translateBestEffort } from './translate.ts';

/**
 * Applies the user's files to a scenario. Host-specific settings are translated as far as possible.
 * The rest is passed on unchanged, and the product reports any errors in it.
 */
export const withOperatorsFiles = (scenario: Scenario, configs: Configs): Scenario =>
  withOverlaysWinning(collectProblems(() => withFiles(scenario, configs)));

function withFiles(scenario: Scenario, configs: Configs): Scenario {
  const notes = new Map<string, string>();
  const configured = withConfig(scenario, configs, (system, folder) => {
    const services = scenario.topology.machines.flatMap((machine) => machine.services);
    const reads = services.find((one) => one.config !== undefined && configuredAs(one) === system)
      ?.config?.reads;
    if (reads !== undefined) {
      const { texts, passedOver } = readByName(system, folder, reads);
      const lines = passedOver.map((file) =>
        differenceLine({
          file,
          change: 'left out',
          status: 'not judged',
          reason: 'no run uses this file',
        }),
      );
      if (lines.length > 0) notes.set(`${TRANSLATED}${system}`, lines.join('\n'));
      return writeToCache(
        [...texts].map(([name, text]) => ({ name, bytes: encodeText(text), mode: READABLE })),
      );
    }
    const own = new Map([...ownFiles(scenario)].filter(([path]) => path.startsWith(`${system}/`)));
    const { paths, names, read, given } = readUsersFolder(system, folder, filesOf(own, system));
    const { layer, completeConfigs, translations } = translateBestEffort(given, () =>
      filesOf(own, system),
    );
    const stack = overlay(
      { files: layer.files, completeConfigs, order: inReadingOrder(given.files) },
      { files: own, places: new Map() },
    );
    const isAsItWas =
      names.length === paths.length &&
      translations.length === 0 &&
      [...stack.places].every(([path, place]) => path === place) &&
      layer.files.every(
        ({ name, path, text }, index) =>
          path === join(folder, name) &&
          text === given.files[index]?.text &&
          // The product may not support the encoding or the line endings that an editor used.
          readFileSync(path).equals(encodeText(text)),
      );
    if (isAsItWas) return folder;
    const lines = notInRun(given, layer).map(differenceLine);
    if (lines.length > 0) notes.set(`${TRANSLATED}${system}`, lines.join('\n'));
    const sources = new Map(layer.files.map((file) => [stack.places.get(pathOf(file)), file.path]));
    // Leave out a file that the product would read but that is meant for something else, such as a
    // start script.
    const isMisread = (name: string) => read.some(({ kind }) => kind.readInOrder?.test(name));
    const unread = names.filter((name) => !read.some(({ path }) => path === join(folder, name)));
    return writeToCache([
      ...[...stack.files]
        .filter(([path, text]) => sources.has(path) || own.get(path) !== text)
        .map(([path, text]) => ({
          name: path.slice(system.length + 1),
          bytes: encodeText(text),
          mode: modeOf(sources.get(path)),
        })),
      ...unread
        .filter((name) => !isMisread(name))
        .map((name) => join(folder, name))
        .map((path) => ({
          name: relative(folder, path),
          bytes: readFileSync(path),
          mode: modeOf(path),
        })),
    ]);
  });
  const { topology } = configured;
  const settings = { ...topology.settings, ...Object.fromEntries(notes) };
  return { ...configured, topology: { ...topology, settings } };
}

interface UsersFolder {
  readonly paths: readonly string[];
  /** The paths that can be read. */
  readonly names: readonly string[];
  /** The files that have a parser. */
  readonly read: readonly LayerFile[];
  /** The same files, with drop-ins and the copies of several machines merged. */
  readonly given: Layer;
}

/** Reads the user's files for a system that has a parser. `own` has the scenario's files of that system. */
export function readUsersFolder(system: string, folder: string, own: Files): UsersFolder {
  const paths = pathsIn('--config', folder);
  const places = placesOf(system, paths);
  const { known, others } = readableIn(folder, paths, places);
  const names = [...known, ...others].toSorted();
  const named = known.flatMap((name) => recognised(join(folder, name), places.get(name)));
  const isOwn = (name: string) => own.has(name);
  const isNothing = named.length === 0 && knownSystems().includes(system) && !names.some(isOwn);
  const isStrange = (name: string) => isNothing || hasWrongCase(`${system}/${name}`);
  reportUnrecognizedFiles(`--config ${system}`, folder, names.filter(isStrange));
  const read = withIncluded(named, folder, names).map(
    (file) => inlineIncludes(file, { folder, paths }).file,
  );
  const given = {
    folder,
    files: mergeMachineCopies('--config', folder, mergeDropIns(read)),
    read: [],
    passedOver: [],
  };
  return { paths, names, read, given };
}

/** The prefix of the topology settings that record what was translated in a system's files. */
export const TRANSLATED = 'of a site in ';

/** A line for each setting or file of the user's that the run does not have as it was given. */
export const translatedIn = (settings: Topology['settings']): readonly string[] =>
  Object.entries(settings)
    .filter(([key]) => key.startsWith(TRANSLATED))
    .flatMap(([, lines]) => String(lines).split('\n'));

type Places = ReadonlyMap<string, FileIdentity | undefined>;

function placesOf(system: string, paths: readonly string[]): Places {
  const all = paths.map((path) => `${system}/${path}`);
  return new Map(paths.map((path) => [path, identifyFile(`${system}/${path}`, all)]));
}

/**
 * The readable files. Machines get all files of the folder, except symlinks to files that were not
 * given.
 */
function readableIn(folder: string, paths: readonly string[], places: Places) {
  for (const path of paths) if (path.endsWith('/')) reportProblem(notReadable(join(folder, path)));
  const isKnown = (path: string) => places.get(path) !== undefined;
  const known = paths.filter(isKnown);
  assertFewFiles(folder, known);
  assertFolderSize(folder, known);
  const others = paths.filter(
    (path) => !isKnown(path) && (isExistingFile(folder, path) || hasNonUtf8Name(path)),
  );
  return {
    known: readableFiles(folder, known, paths),
    others: readableFiles(folder, others, paths),
  };
}

/** The file mode to keep, so that a script stays executable. */
const modeOf = (path: string | undefined): number =>
  path === undefined ? READABLE : statSync(path).mode;

/** Reads a file if there is a parser for it. Other files go to the machines unchanged. */
function recognised(path: string, place: FileIdentity | undefined): readonly LayerFile[] {
  if (place === undefined) return [];
  const text = readConfig(path);
  return [{ ...identifyByContent(place, text), path, text }];
}
