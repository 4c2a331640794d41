import { type Clock, monotonicClock } from '../../core/async/clock.ts';
import { codeOf } from '../../core/errors/errors.ts';
import { rethrowOfQuery } from '../../core/errors/unreadable-answer.ts';
import { sum } from '../../core/lists.ts';
import { describeUnreachable } from '../../core/text/refusals.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { Observation, Redundancy, Watcher } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import type { Connector } from '../connector.ts';
import { lagTracker } from '../lag.ts';
import type { Sql } from '../sql/access.ts';
import { describeProbe, type StreamProbe, streamProber } from './stream-probe.ts';

export interface Status {
  /** `none` is a server that is read-only, but no standby. */
  readonly role: 'primary' | 'replica' | 'none';
  /** The system identifier, which a standby shares with its primary. */
  readonly cluster: string;
  /** Whether it has a WAL receiver that streams. */
  readonly receives: boolean;
  /** The number of standbys to which it streams. */
  readonly senders: number;
  /** The bytes of WAL that it has on disk, and that its queries see. */
  readonly flushed: number;
  readonly applied: number;
  /** recovery_min_apply_delay, which a primary ignores. */
  readonly delayMs: number;
  /** Whether its recovery waits for that delay now. Assumed if the user may not see it. */
  readonly awaitsDelay: boolean;
  readonly retriesWithinMs: number;
}

const inMs = (setting: string): string =>
  `1000 * extract(epoch FROM current_setting('${setting}', true)::interval)`;

/** Without pg_read_all_stats, both views have their rows, but the states are null. */
const STATUS = `SELECT
  CASE WHEN pg_is_in_recovery() THEN 'replica'
    WHEN current_setting('transaction_read_only')::bool THEN 'none' ELSE 'primary' END,
  (SELECT system_identifier FROM pg_control_system()),
  EXISTS (SELECT FROM pg_stat_wal_receiver WHERE coalesce(status = 'streaming', true)),
  (SELECT count(*) FROM pg_stat_replication WHERE coalesce(state = 'streaming', true)),
  CASE WHEN pg_is_in_recovery() THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
    ELSE pg_current_wal_flush_lsn() END - '0/0'::pg_lsn,
  CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn()
    ELSE pg_current_wal_insert_lsn() END - '0/0'::pg_lsn,
  ${inMs('recovery_min_apply_delay')},
  NOT pg_has_role('pg_read_all_stats', 'USAGE')
    OR EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryApplyDelay'),
  ${inMs('wal_receiver_timeout')} + ${inMs('wal_retrieve_retry_interval')}`;

/** Class 42 has the errors of syntax and of unknown names. 42501 is a missing privilege. */
const isOfQuery = (thrown: unknown): boolean => /^42(?!501)/.test(codeOf(thrown));

export async function fetchStatus(sql: Sql): Promise<Status> {
  const [[role, cluster, receives, senders, flushed, applied, delay, awaitsDelay, retry] = []] =
    await sql.query(STATUS).catch(rethrowOfQuery('the query of the replication status', isOfQuery));
  return {
    role: role as Status['role'],
    cluster: String(cluster),
    receives: receives === true,
    senders: Number(senders),
    flushed: Number(flushed),
    applied: Number(applied),
    delayMs: role === 'replica' ? Number(delay) : 0,
    awaitsDelay: awaitsDelay === true,
    retriesWithinMs: Number(retry),
  };
}

/** A run waits this long for a delayed standby to stream again. */
const AWAITED_REPLAY_MS = 120_000;

/**
 * PostgreSQL starts a WAL receiver only when it has replayed all WAL on its disk. After a restart or a lost connection,
 * every delayed standby therefore receives nothing for as long as its delay.
 */
export const streamsAfterRun = ({ receives, awaitsDelay, delayMs }: Status): boolean =>
  !receives && awaitsDelay && delayMs > AWAITED_REPLAY_MS;

/** Turns statuses into observations. The standbys of a chain all have the positions of the primary. */
export function observer(
  clock: Pick<Clock, 'now'>,
): (machine: string, status: Status, probe?: StreamProbe) => Observation {
  const tracker = lagTracker(clock);
  return (machine, status, probe) => {
    const { role, cluster, receives, senders, flushed: received, delayMs } = status;
    if (role === 'primary') tracker.wrote(cluster, received);
    const streamsLater = probe !== undefined && probe.canStream !== 'no';
    const mustStream = role === 'replica' && !streamsLater;
    const applied = delayMs > 0 ? received : status.applied;
    const lags = mustStream && tracker.lags(machine, cluster, { received, applied });
    return {
      reachable: true,
      role,
      members: [machine],
      ...(mustStream &&
        (lags || !receives) && {
          catchingUp: applied,
          retriesWithinMs: status.retriesWithinMs + (delayMs > AWAITED_REPLAY_MS ? 0 : delayMs),
        }),
      state: {
        cluster,
        receives,
        senders,
        lags,
        ...(probe && { canStream: probe.canStream, probed: describeProbe(probe) }),
      },
    };
  };
}

/** Full if one node is primary, and all others stream from a node, or could once their delay is over. */
export function redundancyOf(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations.values()];
  const primaries = seen.filter(({ role }) => role === 'primary');
  const senders = sum(seen, ({ state }) => Number(state['senders'] ?? 0));
  const streaming = Math.min(senders, seen.filter(({ state }) => state['receives']).length);
  const known =
    seen.find(({ state }) => state['senders']) ?? seen.find(({ reachable }) => reachable);
  const problems = [...observations].flatMap(([name, { reachable, role, state }]) => {
    if (!reachable) return `${name} ${describeUnreachable(observations.get(name))}`;
    if (state['cluster'] !== known?.state['cluster'])
      return `${name} has another system identifier, so it does not belong in \`nodes\``;
    if (role === 'none') return `${name} is read-only`;
    if (state['canStream'] === 'no') return `${name} is delayed, and ${state['probed']}`;
    if (role === 'replica' && !state['receives'] && !state['canStream'])
      return `${name} does not stream`;
    return state['lags'] ? `${name} lags behind` : [];
  });
  const delayed = [...observations].filter(
    ([, { state }]) => (state['canStream'] ?? 'no') !== 'no',
  );
  const full =
    primaries.length === 1 &&
    streaming + delayed.length === seen.length - 1 &&
    problems.length === 0;
  return {
    full,
    ...(full && seen.some(({ state }) => state['canStream'] === 'unknown') && { known: false }),
    detail: [
      `${primaries.length} of ${seen.length} nodes are primary, and ${streaming} stream`,
      ...problems,
      ...delayed.map(([name, { state }]) => `${name} is delayed, and ${state['probed']}`),
    ].join('; '),
  };
}

const PROBE_PAUSE_MS = 2_000;

/** The probes of one standby, for as long as it runs and has no WAL receiver. */
interface Probing {
  /** The connection of the polls. A new one may follow a restart. */
  readonly sql: Sql;
  dueAt: number;
  latest?: StreamProbe | undefined;
}

/** Polls the nodes of one cluster. A standby that will not stream during the run is probed in the background. */
export function postgresqlWatch({ watch, use }: Connector<Sql>): (machine: Host) => Watcher {
  const observe = observer(monotonicClock);
  return (machine) => {
    const probe = streamProber();
    let probing: Probing | undefined;
    return watch(async (sql, server) => {
      const refresh = async (own: Probing): Promise<void> => {
        own.dueAt = Number.POSITIVE_INFINITY;
        own.latest = await use(server, machine, probe).catch(() => undefined);
        own.dueAt = monotonicClock.now() + PROBE_PAUSE_MS;
      };
      const status = await fetchStatus(sql);
      if (!streamsAfterRun(status)) probing = undefined;
      else if (probing?.sql !== sql) probing = { sql, dueAt: 0 };
      if (probing && monotonicClock.now() >= probing.dueAt) void refresh(probing);
      return observe(server.machine, status, probing?.latest);
    })(machine);
  };
}

/** What its observations can have in their state. */
export const POSTGRESQL_STATES: States = {
  receives: ['true', 'false'],
  lags: ['true', 'false'],
  canStream: ['yes', 'no', 'unknown'],
  ...anyValueOf('cluster', 'senders', 'probed'),
};
