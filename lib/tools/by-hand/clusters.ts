import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { codeOf, HarnessError, messageOf, UsageError } from '../../core/errors/errors.ts';
import { writing } from '../../core/errors/write-errors.ts';
import { printedErrorIn } from '../../core/text/describe-error.ts';
import { attachedProjectSchema } from '../../model/cluster/attached-project.ts';
import type { Environment } from '../../platforms/docker/api/endpoint.ts';
import { ownerState, thisProcess } from '../../platforms/docker/api/owner.ts';
import { journalFolder } from '../../run/recording/journal-file.ts';
import { replaceFile } from '../../run/store/replace-file.ts';

/** The version of the protocol between the commands and the daemon. Other versions are refused. */
const PROTOCOL = 1;

/** The requested cluster, as stored by the command that reserves its name. */
const clusterSpecSchema = z.object({
  protocol: z.int(),
  name: z.string(),
  /** The process that reserved the name and starts the daemon. */
  owner: z.string(),
  document: z.json().describe('In scenario file syntax, with absolute folders.'),
  load: z.enum(['usual', 'none']),
  clock: z.enum(['plain', 'skewable']),
  seed: z.int(),
  config: z.record(z.string(), z.string()),
  profile: z.string().optional(),
  continues: z.literal(true).optional(),
  reports: z.string(),
  /** An attached Compose project, used instead of the document. */
  project: attachedProjectSchema.optional(),
});

/** The cluster's daemon. `run` and `folder` are set when the run starts. */
const daemonSchema = z.object({
  owner: z.string(),
  run: z.string().optional(),
  folder: z.string().optional(),
});

/** What a run could not write. See `Unwritten`. */
export const unwrittenSchema = z.object({
  error: z.object({ code: z.string(), message: z.string(), hint: z.string() }),
  rest: z.string(),
});

/** Why a run ended while no command was waiting for it. */
const endedSchema = z.object({
  message: z.string(),
  hint: z.string(),
  unwritten: unwrittenSchema.optional(),
});

export type ClusterSpec = z.infer<typeof clusterSpecSchema>;
export type Daemon = z.infer<typeof daemonSchema>;
export type Ended = z.infer<typeof endedSchema>;

/** The stored state of a cluster, whether or not its daemon is running. */
export interface Cluster {
  readonly name: string;
  /** The cluster's state folder. */
  readonly place: string;
  readonly spec: ClusterSpec;
  readonly daemon: Daemon | undefined;
  readonly ended: Ended | undefined;
  /** `dead`: the daemon is gone and stored no reason. */
  readonly state: 'alive' | 'dead' | 'ended';
}

const SPEC_FILE = 'claim.json';
const DAEMON = 'keeper.json';
const ENDED = 'ended.json';

/** The socket on which the daemon accepts requests. */
export const socketIn = (place: string): string => join(place, 'socket');

/** The file that receives the daemon's output. */
export const daemonLogIn = (place: string): string => join(place, 'keeper.log');

/** The maximum length of a Unix socket path, without the terminating zero: see unix(7). */
const SOCKET_PATH_BYTES = 107;

/** All clusters of this user that were started and not yet taken down. */
export const clusters = (env: Environment): readonly Cluster[] =>
  foldersIn(journalFolder(env))
    .toSorted()
    .flatMap((name) => readCluster(join(journalFolder(env), name)) ?? []);

/** Reads a cluster's state folder. Returns undefined if the folder holds no cluster. */
export function readCluster(place: string): Cluster | undefined {
  const spec = readJson(join(place, SPEC_FILE), clusterSpecSchema);
  if (spec === undefined) return undefined;
  const daemon = readJson(join(place, DAEMON), daemonSchema);
  const ended = readJson(join(place, ENDED), endedSchema);
  const isAlive = ownerState((daemon ?? spec).owner) === 'alive';
  const state = ended !== undefined ? 'ended' : isAlive ? 'alive' : 'dead';
  return { name: spec.name, place, spec, daemon, ended, state };
}

/**
 * Reserves a cluster name and stores the request in a new folder that only this user can read. If
 * two processes ask for the same name, exactly one gets it.
 */
export function reserveName(
  asked: Omit<ClusterSpec, 'protocol' | 'owner'>,
  env: Environment,
): string {
  const parent = journalFolder(env);
  const place = join(parent, asked.name);
  const hint = 'Set XDG_STATE_HOME to another folder.';
  if (Buffer.byteLength(socketIn(place)) > SOCKET_PATH_BYTES) {
    const found = `${socketIn(place)} has ${Buffer.byteLength(socketIn(place))}`;
    throw new UsageError(`expected a socket path of at most ${SOCKET_PATH_BYTES} bytes, ${found}`, {
      hint,
    });
  }
  try {
    mkdirSync(parent, { recursive: true });
    mkdirSync(place, { mode: 0o700 });
  } catch (cause) {
    if (codeOf(cause) === 'EEXIST') {
      throw nameTakenError(asked.name, readCluster(place));
    }
    throw new UsageError(`${place}: expected a folder that can be created, ${messageOf(cause)}`, {
      hint,
      cause,
    });
  }
  const spec: ClusterSpec = { ...asked, protocol: PROTOCOL, owner: thisProcess() };
  writeState(join(place, SPEC_FILE), spec);
  return place;
}

function nameTakenError(name: string, cluster: Cluster | undefined): UsageError {
  if (cluster === undefined || cluster.state === 'alive') {
    return new UsageError(`a cluster named '${name}' is up already`, {
      hint: `blackstart status --name ${name} shows it. To start a second cluster, use another --name.`,
    });
  }
  return new UsageError(`a cluster named '${name}' was left behind by a process that is gone`, {
    hint: `blackstart down --name ${name} removes its leftovers and writes its report.`,
  });
}

/** Stores the daemon's process and its run. */
export const writeDaemon = (place: string, daemon: Daemon): void =>
  writeState(join(place, DAEMON), daemon);

/** Stores why the run ended, for the next command to report. */
export const writeEnded = (place: string, ended: Ended): void =>
  writeState(join(place, ENDED), ended);

const writeState = (path: string, value: object): void =>
  writing(
    path,
    () => replaceFile(path, JSON.stringify(value)),
    'set XDG_STATE_HOME to another folder',
  );

/** Deletes a cluster's state folder, which frees its name. */
export const removeClusterState = (place: string): void =>
  rmSync(place, { recursive: true, force: true });

/** Finds a cluster by name. Without a name, there must be exactly one cluster. */
export function findCluster(name: string | undefined, env: Environment): Cluster {
  const all = clusters(env);
  const names = all.map((cluster) => cluster.name).join(', ');
  if (all.length === 0) {
    throw new UsageError(
      name === undefined ? 'nothing is up' : `expected a cluster that is up, found '${name}'`,
      { hint: 'To start a cluster, run for example: blackstart up galera.' },
    );
  }
  const [only] = all.filter((cluster) => name === undefined || cluster.name === name);
  if (only === undefined) {
    throw new UsageError(`expected a cluster that is up (${names}), found '${name}'`, {
      hint: 'Name one with --name.',
    });
  }
  if (name === undefined && all.length > 1) {
    throw new UsageError(`expected --name, because several clusters are up: ${names}`, {
      hint: `For example --name ${only.name}.`,
    });
  }
  return only;
}

/** Like `findCluster`, but also requires a running daemon of this release. */
export function runningCluster(name: string | undefined, env: Environment): Cluster {
  const cluster = findCluster(name, env);
  if (cluster.state !== 'alive') throw clusterGoneError(cluster);
  if (cluster.spec.protocol === PROTOCOL) return cluster;
  throw new HarnessError(
    'RELEASE',
    `${cluster.name} was started by another release of Blackstart`,
    { hint: 'Take it down with that release, or end its daemon and then run: blackstart down.' },
  );
}

/** The error for a cluster whose daemon no longer runs. */
export function clusterGoneError({ name, place, ended, daemon }: Cluster): HarnessError {
  const report = `blackstart down --name ${name}`;
  if (ended !== undefined) {
    return new HarnessError('ENDED', `${name} is not up any more: ${ended.message}`, {
      hint: `${ended.hint}\n        ${report} removes it.`,
    });
  }
  const where = daemon?.folder === undefined ? '' : `; its recorded data is in ${daemon.folder}`;
  const log = daemonLogIn(place);
  const crash = existsSync(log) ? printedErrorIn(readFileSync(log, 'utf8')) : undefined;
  const printed = crash === undefined ? '' : ` The daemon printed:\n${crash}`;
  return new HarnessError(
    'KEEPER_GONE',
    `the daemon of ${name} is gone: it was killed or it crashed${where}`,
    {
      hint: `${report} removes its leftovers and writes a report from the recorded data.${printed}`,
    },
  );
}

function foldersIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => name);
  } catch {
    // The folder has never been created.
    return [];
  }
}

/** Returns undefined if the file is missing, incomplete or invalid. */
function readJson<T>(path: string, schema: z.ZodType<T>): T | undefined {
  try {
    return schema.safeParse(JSON.parse(readFileSync(path, 'utf8'))).data;
  } catch {
    return undefined;
  }
}

/** The machines of an attached project. Empty for a cluster from `up`, whose topology would first have to be built. */
export const storedMachineNames = ({ project }: ClusterSpec): readonly string[] =>
  (project?.machines ?? []).map(({ name }) => name);
