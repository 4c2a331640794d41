import { hash } from 'node:crypto';
import { parseAnswer, requireFields } from '../../core/errors/unreadable-answer.ts';
import { describeUnreachable } from '../../core/text/refusals.ts';
import type { Observation, Redundancy } from '../../model/scenario/system.ts';
import { anyValueOf, type States } from '../../model/scenario/system.ts';
import type { LagTracker } from '../lag.ts';
import { type Connection, text } from '../redis/connection.ts';
import { parseInfo } from '../redis/info.ts';
import { SERVER_STATES } from '../redis/server-status.ts';
import { observeServer } from '../redis/system.ts';
import { withEvenShards } from '../redundancy.ts';
import type { Server } from '../servers.ts';
import { fetchLayout, SLOTS } from './layout.ts';

/**
 * A primary owns slots and would accept a write. It `holds` them, so the primaries of different
 * shards are no split brain.
 */
export async function observeNode(
  connection: Connection,
  server: Server,
  nodes: readonly Server[],
  tracker: LagTracker,
): Promise<Observation> {
  const [own, layout, info] = await Promise.all([
    observeServer(connection, server, nodes, tracker),
    fetchLayout(connection),
    connection
      .call('CLUSTER', 'INFO')
      .then((answer) => parseInfo(parseAnswer('CLUSTER INFO', answer, text))),
  ]);
  requireFields('CLUSTER INFO', info, ['cluster_state', 'cluster_slots_ok']);
  const { id, ranges = [] } = layout.find(({ isMyself }) => isMyself) ?? {};
  const cluster = info['cluster_state'] ?? '';
  const serves = cluster === 'ok' && ranges.length > 0;
  const role = own.role === 'primary' && !serves ? 'none' : own.role;
  const up = layout.filter(({ isUp }) => isUp);
  const view = JSON.stringify(up.map((peer) => [peer.id, peer.follows, peer.ranges]));
  return {
    ...own,
    role,
    holds: role === 'primary' ? ranges.map((range) => `slots ${range}`) : [],
    state: {
      ...own.state,
      cluster,
      slots: ranges.join(' '),
      servedSlots: Number(info['cluster_slots_ok']),
      followers: up.filter(({ follows }) => follows === id).length,
      sees: up.length,
      layout: hash('sha256', view).slice(0, 8),
    },
  };
}

/** Full if the nodes are one whole cluster that serves every slot, every replica is linked, and all shards or none have one. */
export function clusterRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const all = [...observations.values()];
  const primaries = all.filter(({ role }) => role === 'primary');
  const replicas = all.filter(({ role }) => role === 'replica');
  const lacksReplica = primaries.some(({ members }) => members.length === 1);
  const problemOf = ({ role, state }: Observation): string | undefined => {
    if (state['sees'] !== all.length)
      return `is in a cluster of ${state['sees']}, and \`nodes\` has ${all.length}`;
    if (state['servedSlots'] !== SLOTS) return `reaches ${state['servedSlots']} of ${SLOTS} slots`;
    if (state['cluster'] !== 'ok') return 'reports that the cluster is down';
    if (state['layout'] !== all[0]?.state['layout']) return 'disagrees on the shards';
    if (role === 'replica' && state['link'] !== 'up') return `has no link to ${state['of']}`;
    if (state['lags']) return `lags behind ${state['of']}`;
    if (role !== 'none') return undefined;
    if (state['slots'] !== '') return 'accepts no writes';
    // While a cluster is created, its future replicas look like spare nodes.
    return lacksReplica ? 'has neither slots nor a primary' : undefined;
  };
  const [problem] = [
    ...[...observations].flatMap(([name, { reachable }]) =>
      reachable ? [] : `${name} ${describeUnreachable(observations.get(name))}`,
    ),
    ...[...observations].flatMap(([name, one]) => {
      const found = problemOf(one);
      return found === undefined ? [] : `${name} ${found}`;
    }),
  ];
  const full = problem === undefined;
  const shards = [...observations]
    .filter(([, { role }]) => role === 'primary')
    .map(([name, { state }]) => ({
      name: `of ${name} (slots ${state['slots']})`,
      replicas: Number(state['followers']),
    }));
  return all.some(({ role }) => role === 'unknown')
    ? { full, detail: problem ?? 'all are up', known: false }
    : withEvenShards(
        { full, detail: problem ?? `primaries: ${primaries.length}; replicas: ${replicas.length}` },
        shards,
      );
}

/** What its observations can have in their state. */
export const CLUSTER_STATES: States = {
  ...SERVER_STATES,
  cluster: ['ok', 'fail'],
  ...anyValueOf('slots', 'servedSlots', 'followers', 'sees', 'layout'),
};
