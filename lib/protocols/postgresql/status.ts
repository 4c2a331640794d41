import type { Clock } from '../../core/async/clock.ts';
import { sum } from '../../core/lists.ts';
import type { Observation, Redundancy } from '../../core/model/system.ts';
import type { Sql } from '../sql/access.ts';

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
}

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
    ELSE pg_current_wal_insert_lsn() END - '0/0'::pg_lsn`;

export async function fetchStatus(sql: Sql): Promise<Status> {
  const [[role, cluster, receives, senders, flushed, applied] = []] = await sql.query(STATUS);
  return {
    role: role as Status['role'],
    cluster: String(cluster),
    receives: receives === true,
    senders: Number(senders),
    flushed: Number(flushed),
    applied: Number(applied),
  };
}

const LAGS_AFTER_MS = 2_000;

/**
 * Turns statuses into observations. Both ends report a silent link as streaming until a timeout, so a standby must
 * also reach the positions of the primary in time.
 */
export function observer(
  clock: Pick<Clock, 'now'>,
): (machine: string, status: Status) => Observation {
  let ofPrimary = 0;
  const goals = new Map<string, { readonly position: number; readonly since: number }>();
  return (machine, { role, cluster, receives, senders, flushed }) => {
    if (role === 'primary') ofPrimary = flushed;
    const { position = 0, since = 0 } = goals.get(machine) ?? {};
    // A new primary may have less than the old one had.
    const hasReached = flushed >= Math.min(position, ofPrimary);
    if (hasReached) goals.set(machine, { position: ofPrimary, since: clock.now() });
    const lags = !hasReached && clock.now() - since > LAGS_AFTER_MS;
    return {
      reachable: true,
      role,
      members: [machine],
      state: { cluster, receives, senders, lags },
    };
  };
}

/** Full if one node is primary, and all others stream from a node. */
export function redundancyOf(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations.values()];
  const primaries = seen.filter(({ role }) => role === 'primary');
  const senders = sum(seen, ({ state }) => Number(state['senders'] ?? 0));
  const streaming = Math.min(senders, seen.filter(({ state }) => state['receives']).length);
  const known =
    seen.find(({ state }) => state['senders']) ?? seen.find(({ reachable }) => reachable);
  const problems = [...observations].flatMap(([name, { reachable, role, state }]) => {
    if (!reachable) return `${name} is down`;
    if (state['cluster'] !== known?.state['cluster'])
      return `${name} has another system identifier, so it does not belong in \`nodes\``;
    if (role === 'none') return `${name} is read-only`;
    if (role === 'replica' && !state['receives']) return `${name} does not stream`;
    return state['lags'] ? `${name} lags behind` : [];
  });
  return {
    full: primaries.length === 1 && streaming === seen.length - 1 && problems.length === 0,
    detail: [
      `${primaries.length} of ${seen.length} nodes are primary, and ${streaming} stream`,
      ...problems,
    ].join('; '),
  };
}
