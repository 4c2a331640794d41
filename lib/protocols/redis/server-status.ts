import { parseAnswer, requireFields } from '../../core/errors/unreadable-answer.ts';
import { sum } from '../../core/lists.ts';
import type { Fact } from '../../history/format/values.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { Observation } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import type { LagTracker } from '../lag.ts';
import { type Connection, text } from './connection.ts';
import { type Facts, hostAt, nameAt, parseInfo, replicasIn } from './info.ts';

/**
 * A replica acknowledges every second. With a larger lag than this it no longer counts as a member.
 */
const MEMBER_LAG_SECONDS = 2;

/** A replica without a link tries to connect this often. */
const RETRY_MS = 1_000;

/** Every poll is recorded, so it has only the start of a replication ID. */
const ID_LENGTH = 8;

/** The status that a server reports. */
export interface ServerStatus {
  readonly info: Facts;
  /** min-replicas-to-write: 0 requires no replica; undefined if it could not be read. */
  readonly replicasWanted: number | undefined;
  /** repl-timeout, if it could be read. */
  readonly timeoutSeconds?: number | undefined;
}

export async function fetchServerStatus(connection: Connection): Promise<ServerStatus> {
  const [info, replicasWanted, timeoutSeconds] = await Promise.all([
    fetchInfo(connection),
    fetchSetting(connection, 'min-replicas-to-write'),
    fetchSetting(connection, 'repl-timeout'),
  ]);
  return { info, replicasWanted, timeoutSeconds };
}

/** Before Redis 7, INFO takes only one section. */
export async function fetchInfo({ call }: Connection): Promise<Facts> {
  const sections = await Promise.all([call('INFO', 'replication'), call('INFO', 'persistence')]);
  const info = parseAnswer('INFO', sections, (all) => parseInfo(all.map(text).join('\r\n')));
  const ofReplica = info['role'] === 'master' ? [] : ['master_link_status', 'slave_repl_offset'];
  requireFields('INFO', info, ['role', 'loading', ...ofReplica]);
  return info;
}

/** Valkey also reports the version of Redis with which it is compatible. */
export async function fetchProduct({ call }: Connection): Promise<string> {
  const info = parseInfo(text(await call('INFO', 'server')));
  if (info['valkey_version'] !== undefined) return `Valkey ${info['valkey_version']}`;
  requireFields('INFO server', info, ['redis_version']);
  return `Redis ${info['redis_version']}`;
}

/** Undefined if CONFIG was renamed or is forbidden. */
async function fetchSetting(connection: Connection, name: string): Promise<number | undefined> {
  try {
    const setting = await connection.call('CONFIG', 'GET', name);
    return Array.isArray(setting) ? Number(setting[1] ?? 0) : 0;
  } catch (error) {
    if (error instanceof Error && error.name === 'ReplyError') return undefined;
    throw error;
  }
}

/**
 * Converts a server's status to an observation. A server is primary if it reports the role master
 * and would acknowledge a write now. It is not while it is loading, cannot persist, or has too few
 * replicas. A primary acts on behalf of the replicas that are connected to it.
 */
export function observationOf(
  { info, replicasWanted, timeoutSeconds }: ServerStatus,
  machine: Host,
  all: readonly Host[],
  tracker: LagTracker,
): Observation {
  const master = info['role'] === 'master';
  const heard = replicasIn(info).filter(
    ({ online, lagSeconds }) => online && lagSeconds <= MEMBER_LAG_SECONDS,
  );
  const members = all.filter(
    (host) => host.name === machine.name || heard.some(({ address }) => hostAt(address, [host])),
  );
  const acknowledges =
    info['loading'] === '0' &&
    info['aof_last_write_status'] !== 'err' &&
    hasReplicas(info, replicasWanted);
  const primary = master && acknowledges;
  tracker.wrote(machine.name, Number(info['master_repl_offset']));
  // A replica may follow a second address or a virtual IP. It then has the replication ID of its primary.
  const id = info['master_replid']?.slice(0, ID_LENGTH);
  if (master && id !== undefined) tracker.wrote(id, Number(info['master_repl_offset']));
  const source = hostAt(info['master_host'], all)?.name ?? id ?? '';
  const isLinked = info['master_link_status'] === 'up';
  const received = Number(info['slave_repl_offset']);
  const lags = isLinked && tracker.lags(machine.name, source, { received });
  const isBehind = !master && (lags || !isLinked);
  return {
    reachable: true,
    role: primary ? 'primary' : master ? 'none' : 'replica',
    members: primary ? members.map(({ name }) => name) : [machine.name],
    ...((isBehind || info['loading'] === '1') && { catchingUp: progressIn(info) }),
    ...(isBehind &&
      timeoutSeconds !== undefined && { retriesWithinMs: 1_000 * timeoutSeconds + RETRY_MS }),
    state: {
      ...(master ? primaryState(info, heard.length) : replicaState(info, all)),
      ...(lags && { lags }),
      ...(id !== undefined && (master || source === id) && { id }),
    },
  };
}

/** The bytes that a server has replicated, and those of a snapshot that it has received and loaded. */
export const progressIn = (info: Facts): number =>
  sum(['slave_repl_offset', 'master_sync_read_bytes', 'loading_loaded_bytes'], (name) =>
    Number(info[name] ?? 0),
  );

/**
 * Whether the server has enough replicas to accept writes. It counts good replicas only if both
 * min-replicas-to-write and min-replicas-max-lag are above 0. If the required number could not be
 * read, it is at least one.
 */
function hasReplicas(info: Facts, wanted = 1): boolean {
  const good = info['min_slaves_good_slaves'];
  return good === undefined || Number(good) >= wanted;
}

const primaryState = (info: Facts, replicas: number): Readonly<Record<string, Fact>> => ({
  role: 'master',
  replicas,
  offset: Number(info['master_repl_offset']),
});

const replicaState = (info: Facts, all: readonly Host[]): Readonly<Record<string, Fact>> => ({
  role: 'slave',
  of: nameAt(info['master_host'], all),
  link: info['master_sync_in_progress'] === '1' ? 'sync' : (info['master_link_status'] ?? ''),
  offset: Number(info['slave_repl_offset']),
});

/** What the observations of a server can have in their state. */
export const SERVER_STATES: States = {
  role: ['master', 'slave'],
  link: ['up', 'down', 'sync'],
  lags: ['true'],
  ...anyValueOf('of', 'replicas', 'offset', 'id'),
};
