import { closeSync, openSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join, resolve } from 'node:path';
import { withProfile } from '../../clusters/config-files/profiles.ts';
import {
  assertConfigurable,
  type Configs,
  withConfig,
} from '../../clusters/config-files/with-config.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { HarnessError, UsageError } from '../../core/errors/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { detachedWithLog, loadExeca } from '../../core/run-program.ts';
import type { Json } from '../../history/format/values.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Environment } from '../../platforms/docker/api/endpoint.ts';
import { newSeed } from '../../run/run-id.ts';
import { documentOf } from '../../scenario/files/document-of.ts';
import { parseScenario, parseTopology } from '../../scenario/files/parse-parts.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { isFileReference } from '../../scenario/files/several-scenarios.ts';
import type { WrittenDocument } from '../../scenario/files/syntax/document.ts';
import type { Named } from '../../scenario/files/syntax/named.ts';
import { encodeDocument } from '../../scenario/files/write-scenario.ts';
import { type ClusterSpec, daemonLogIn, socketIn } from './clusters.ts';
import { defaultLoad } from './default-load.ts';

/** The cluster to start, as given on the command line. */
export interface UpOptions {
  /** A topology name or a scenario file. A file's schedule and assertions are ignored. */
  readonly what: string;
  readonly settings: Readonly<Record<string, unknown>>;
  readonly name: string | undefined;
  readonly load: ClusterSpec['load'];
  readonly clock: ClusterSpec['clock'];
  readonly seed: number | undefined;
  readonly config: Configs;
  readonly profile: string | undefined;
  readonly reports: string;
}

/** Builds the request for the daemon and its scenario. Rejects a cluster that could not start. */
export function planCluster(wanted: UpOptions): {
  readonly asked: Omit<ClusterSpec, 'protocol' | 'owner'>;
  readonly scenario: Scenario;
} {
  const { load, clock, seed = newSeed(), profile, reports, config } = wanted;
  const { defaultName, ...definition } = definitionOf(wanted);
  const name = wanted.name ?? defaultName;
  assertName(name);
  const { document, scenario } = parseScenario({
    name: `${name}-by-hand`,
    title: `${defaultName}, by hand`,
    ...definition,
    schedule: [],
    expect: [],
  });
  assertConfigurable([scenario], config);
  withConfig(profile === undefined ? scenario : withProfile(scenario, profile), config);
  const folders = Object.entries(config).map(([system, folder]) => [system, resolve(folder)]);
  return {
    asked: {
      name,
      load,
      clock,
      seed,
      reports: resolve(reports),
      config: Object.fromEntries(folders),
      ...(profile === undefined ? {} : { profile }),
      document: encodeDocument(document, '/') as Json,
    },
    scenario,
  };
}

/** Rejects a name that is not valid for a folder, a scenario and a command argument. */
export function assertName(name: string): void {
  if (/^[a-z][a-z0-9-]{0,39}$/.test(name)) return;
  throw new UsageError(`--name: expected lower-case letters, digits and '-', found '${name}'`, {
    hint: 'For example --name incident-42.',
  });
}

interface ClusterDefinition {
  readonly topology: Named;
  readonly workloads: readonly Named[];
  readonly setup?: WrittenDocument['setup'];
  readonly timing?: WrittenDocument['timing'];
  readonly defaultName: string;
}

function definitionOf({ what, settings }: UpOptions): ClusterDefinition {
  if (!isFileReference(what)) {
    const topology = { [what]: settings };
    return { topology, workloads: defaultLoad(parseTopology(topology)), defaultName: what };
  }
  if (Object.keys(settings).length > 0) {
    throw new UsageError(
      `${what}: expected no key=value settings, because a scenario file has its own`,
      {
        hint: 'Edit the file, or start a topology by name.',
      },
    );
  }
  const scenario = readScenario(what);
  const document = documentOf(scenario);
  if ('because' in document) throw new RangeError(`${what}: ${document.because.join('; ')}`);
  // Make folders relative to the working directory, because they are resolved against it later.
  const { topology, workloads, setup, timing } = encodeDocument(document, process.cwd());
  return {
    topology,
    workloads,
    defaultName: scenario.name,
    ...(setup === undefined ? {} : { setup }),
    ...(timing === undefined ? {} : { timing }),
  };
}

/**
 * Time for the daemon to load its code and open its socket. It does not cover the cluster's start.
 */
const LISTENS_WITHIN_MS = 30_000;

/**
 * Starts the cluster's daemon as a detached process. On resolving, the daemon either accepts
 * requests or has already exited and stored the reason, which `sendRequest` then reports.
 */
export async function startDaemon(place: string, env: Environment): Promise<void> {
  const log = openSync(daemonLogIn(place), 'a', 0o600);
  const { nodeChildProcess: daemon } = loadExeca().execa(
    process.execPath,
    [join(packageFolder, 'bin', 'blackstart.js'), 'keeper', place],
    { env, extendEnv: false, ...detachedWithLog(log) },
  );
  closeSync(log);
  let ended: string | undefined;
  daemon.once('error', ({ message }) => {
    ended = message;
  });
  let isOver = false;
  daemon.once('exit', (code, signal) => {
    isOver = code === 0;
    ended = `it exited with ${signal ?? `code ${code}`}`;
  });
  const poll = async (): Promise<PollResult<true>> => {
    if (isOver || (await listens(socketIn(place)))) return { done: true };
    if (ended === undefined) return { state: 'the socket is not open yet' };
    const text = readFileSync(daemonLogIn(place), 'utf8').trim();
    throw new HarnessError('KEEPER', `the cluster's daemon did not start: ${ended}`, {
      hint: text === '' ? 'Its log is empty.' : `Its log:\n${text}`,
    });
  };
  try {
    await eventually('the daemon accepts requests', poll, {
      clock: monotonicClock,
      withinMs: LISTENS_WITHIN_MS,
      hint: 'This host is too busy for reliable measurements.',
    });
  } catch (error) {
    // Otherwise the daemon would keep running unnoticed.
    daemon.kill();
    throw error;
  }
  daemon.unref();
}

const listens = (path: string): Promise<boolean> =>
  new Promise((settle) => {
    const socket = connect(path);
    socket.once('connect', () => {
      socket.destroy();
      settle(true);
    });
    socket.once('error', () => settle(false));
  });
