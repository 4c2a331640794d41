// Records earlier states of the inputs that git does not track: ignored files, the images behind tags, and shell
// variables.
import { createHmac, randomBytes } from 'node:crypto';
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { z } from 'zod';
import { monotonicClock } from '../../core/async/clock.ts';
import { codeOf, type UsageError } from '../../core/errors/errors.ts';
import { filesBelow } from '../../core/user-files/digests.ts';
import { contentsDigest, type MountedFile } from '../../core/user-files/mounted-files.ts';
import { realPlace } from '../../core/user-files/paths.ts';
import { fullName, imageMissing } from '../../model/cluster/image-name.ts';
import type { Inputs } from '../../model/deployment/versions.ts';
import { connectDocker, ping } from '../../platforms/docker/api/client.ts';
import { resolveEndpoint } from '../../platforms/docker/api/endpoint.ts';
import { imageDigest, inspectImage } from '../../platforms/docker/images/find.ts';

const snapshot = z.object({
  /** The newest version that existed when the snapshot was taken. The snapshot applies to later versions. */
  after: z.string().nullable(),
  digests: z.record(z.string(), z.string()),
});

const stored = z.object({ createdMs: z.number(), snapshots: z.array(snapshot) });

/**
 * How an input compares with the record. It is `same` only if it was recorded before the baseline existed. Otherwise a
 * second gate would pass a change only because the first gate had recorded it.
 */
export type InputState = 'same' | 'changed' | 'added' | 'unrecorded';

export interface Sighting {
  /** Equal for equal contents. It may be a secret. Undefined for a file that is gone, and a variable that is unset. */
  readonly value: string | undefined;
  /**
   * The earliest time at which it may have got this value. An input that no record has is new if this is after the
   * first record.
   */
  readonly sinceMs: number;
}

/** What this host has seen of the inputs of one project. */
export interface InputRecord {
  readonly isEmpty: boolean;
  /** The keys of all recorded inputs. */
  readonly keys: readonly string[];
  stateOf(key: string, now: Sighting): InputState;
  /** Records these inputs for the versions after this one. An input without a value is removed. */
  update(inputs: ReadonlyMap<string, Sighting>): void;
}

export interface RecordOptions {
  /** The folder with blackstart.yaml. */
  readonly folder: string;
  /** The commit or the folder of the baseline, or of the newest version; null if there is none. */
  readonly version: string | null;
  /** Another folder, whose record is used if `folder` has none. */
  readonly original?: string;
}

/**
 * The digests are keyed, and the key is not in the cache. So a copy of the cache allows no guess at a password. A host
 * that cannot keep either has an empty record.
 */
export function inputRecord({ folder, version, original = folder }: RecordOptions): InputRecord {
  const key = orNothing(ownKey) ?? randomBytes(KEY_BYTES);
  const digestOf = (...parts: readonly unknown[]): string =>
    createHmac('sha256', key).update(JSON.stringify(parts)).digest('hex').slice(0, 24);
  const fileOf = (project: string): string =>
    join(
      userFolder('XDG_CACHE_HOME', '.cache'),
      'inputs',
      `${digestOf(realpathSync(project))}.json`,
    );
  const { createdMs, snapshots } = read(fileOf(folder)) ??
    read(fileOf(original)) ?? {
      createdMs: monotonicClock.wallTime() - KERNEL_TICK_MS,
      snapshots: [],
    };
  const older = snapshots.findLast(({ after }) => after !== version);
  const reference = older ?? snapshots[0];
  const latest = snapshots.at(-1)?.digests;
  const known = new Map(Object.entries({ ...latest, ...reference?.digests }));
  return {
    isEmpty: reference === undefined,
    keys: [...known.keys()],
    stateOf: (name, { value, sinceMs }) => {
      if (!known.has(name)) return reference && sinceMs > createdMs ? 'added' : 'unrecorded';
      if (known.get(name) !== digestOf(name, value)) return 'changed';
      return older?.digests[name] === undefined ? 'unrecorded' : 'same';
    },
    update: (inputs) => {
      const digests = new Map(Object.entries(latest ?? {}));
      for (const [name, { value }] of inputs) {
        if (value === undefined) digests.delete(name);
        else digests.set(name, digestOf(name, value));
      }
      const next = { after: version, digests: Object.fromEntries(digests) };
      const text = JSON.stringify({ createdMs, snapshots: reference ? [reference, next] : [next] });
      orNothing(() => writePrivately(fileOf(folder), text));
    },
  };
}

const KEY_BYTES = 32;

/** The timestamps of files may lag behind the clock by this much. */
const KERNEL_TICK_MS = 10;

function ownKey(): Buffer {
  const file = join(userFolder('XDG_STATE_HOME', '.local/state'), 'inputs.key');
  if (!existsSync(file)) writePrivately(file, randomBytes(KEY_BYTES));
  return readFileSync(file);
}

const userFolder = (variable: string, usual: string): string =>
  join(process.env[variable] || join(homedir(), usual), 'blackstart');

const read = (file: string): z.output<typeof stored> | undefined =>
  stored.safeParse(orNothing(() => JSON.parse(readFileSync(file, 'utf8')))).data;

function writePrivately(file: string, contents: string | Buffer): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  writeFileSync(`${file}.${process.pid}`, contents, { mode: 0o600 });
  renameSync(`${file}.${process.pid}`, file);
}

/** Undefined if a file is missing, damaged or cannot be written. */
function orNothing<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (error) {
    if (error instanceof SyntaxError || codeOf(error).startsWith('E')) return undefined;
    throw error;
  }
}

/** The current state of one input. */
export interface NamedSighting extends Sighting {
  /** The name of an image or of a pattern of images, or that of a value of the shell. A file has none. */
  readonly input?: string;
  /** Set for a recorded file that the project no longer names. */
  readonly isFormer?: true;
}

/** By the real path of a file, by the tag of an image, or by the name of a value. */
export type Sightings = ReadonlyMap<string, NamedSighting>;

/**
 * The current state of all inputs. It includes every file, because the project may not be in git yet. It pulls no
 * image, and leaves out the images that this host lacks.
 *
 * @param recorded the keys of a record. A file is no longer an input once it is removed, but that is a change too.
 */
export async function sightingsOf(
  all: readonly Inputs[],
  recorded: readonly string[],
): Promise<Sightings> {
  const paths = new Set(all.flatMap((one) => one.paths).map((path) => realPlace(path)));
  const files = new Map([...paths].flatMap(filesAt));
  const former = recorded.filter((key) => isAbsolute(key) && !files.has(key));
  return new Map<string, NamedSighting>([
    ...files,
    ...former.map((path) => [path, { ...formerFile(path), isFormer: true }] as const),
    ...all
      .flatMap(({ fromShell = [] }) => [...fromShell])
      .map(([input, value]) => {
        const sinceMs = value === undefined ? 0 : Number.POSITIVE_INFINITY;
        return [input, { input, value, sinceMs }] as const;
      }),
    ...(await imagesOf(all)),
  ]);
}

/** A link is recorded as a link, so it is not followed. */
function formerFile(path: string): Sighting {
  const stats = orNothing(() => lstatSync(path));
  return stats ? sightingOf({ path, stats }) : { value: undefined, sinceMs: 0 };
}

const filesAt = (path: string): readonly (readonly [string, Sighting])[] =>
  filesBelow(dirname(path), basename(path)).map(([, file]) => [file.path, sightingOf(file)]);

const sightingOf = (file: MountedFile): Sighting => ({
  value: contentsDigest(file),
  sinceMs: file.stats.ctimeMs,
});

async function imagesOf(all: readonly Inputs[]): Promise<Sightings> {
  const found = new Map<string, NamedSighting>();
  const named = all.flatMap(({ remote }) => remote).map((name) => [name, name] as const);
  const patterns = all.flatMap(({ imagePatterns = [] }) => [...imagePatterns]);
  if (named.length + patterns.length === 0) return found;
  const docker = connectDocker(resolveEndpoint(process.env));
  if (!(await ping(docker)).answers) return found;
  const images = patterns.length === 0 ? [] : await docker.listImages();
  const tags = images.flatMap(({ RepoTags }) => RepoTags ?? []);
  const matched = patterns.flatMap(([input, isMeant]) =>
    tags.filter(isMeant).map((tag) => [input, tag] as const),
  );
  for (const [input, tag] of [...named.filter(([name]) => IMAGE.test(name)), ...matched]) {
    const info = await inspectImage(docker, tag);
    if (info !== undefined)
      found.set(fullName(tag), { input, value: imageDigest(info), sinceMs: 0 });
  }
  return found;
}

/** The error for the patterns of images that match nothing in this host's Docker, if that runs. */
export async function missingImages(all: readonly Inputs[]): Promise<UsageError | undefined> {
  const patterns = new Map(all.flatMap(({ imagePatterns = [] }) => [...imagePatterns]));
  if (patterns.size === 0) return undefined;
  const docker = connectDocker(resolveEndpoint(process.env));
  if (!(await ping(docker)).answers) return undefined;
  const tags = (await docker.listImages()).flatMap(({ RepoTags }) => RepoTags ?? []);
  const missing = [...patterns].flatMap(([name, isMeant]) => (tags.some(isMeant) ? [] : name));
  return missing.length === 0 ? undefined : imageMissing(missing.join(', '));
}

/** An image name that is neither pinned by a digest nor a URL. */
const IMAGE = /^(?!.*:\/\/)[\w.:/-]+$/;
