import { z } from 'zod';
import type { Clock } from '../../core/async/clock.ts';
import type { ManagementApi } from './node-status.ts';

const CAUGHT_UP_POLL_MS = 1_000;

/** The indexes of a member that does not respond are empty strings. */
const indexSchema = z.union([z.number(), z.string().transform(() => -1)]);

const statusSchema = z.array(
  z.object({ 'Node Name': z.string(), 'Last Log Index': indexSchema, 'Commit Index': indexSchema }),
);

export interface LogState {
  readonly synchronised: readonly string[];
  /** The position of the member that is furthest behind, if any is. */
  readonly catchingUp?: number;
}

/**
 * Finds the online members of a quorum queue that have caught up: `online` says only that a member's
 * process runs. The positions are fetched in the background, because the request may wait for a peer.
 * If the API does not have them, as in RabbitMQ 3, every online member counts.
 */
export function viewQuorumLog(
  { get, queuePath, machineOf }: ManagementApi,
  clock: Pick<Clock, 'now'>,
): (online: readonly string[]) => LogState {
  let positions: Map<string, number> | 'not reported' | undefined;
  let committed: number | undefined;
  let wanted = 0;
  let askedAt = Number.NEGATIVE_INFINITY;
  let isAsking = false;
  const refresh = async (): Promise<void> => {
    isAsking = true;
    askedAt = clock.now();
    const answer = await get(`queues/quorum/${queuePath}/status`).catch(() => 'failed');
    isAsking = false;
    if (answer === 'failed' && positions !== undefined) return;
    const { data: members } = statusSchema.safeParse(answer);
    if (members === undefined) {
      positions = 'not reported';
      return;
    }
    const latest = Math.max(0, ...members.map((one) => one['Commit Index']));
    // Under load the log grows between the members' answers, so they must reach the previous position.
    wanted = Math.min(committed ?? latest, latest);
    committed = latest;
    positions = new Map(members.map((one) => [machineOf(one['Node Name']), one['Last Log Index']]));
  };
  const stateOf = (online: readonly string[]): LogState => {
    if (positions === 'not reported') return { synchronised: online };
    const known = positions ?? new Map<string, number>();
    for (const member of known.keys()) if (!online.includes(member)) known.delete(member);
    const synchronised = online.filter((member) => (known.get(member) ?? -1) >= wanted);
    const behind = online.flatMap((one) =>
      synchronised.includes(one) ? [] : (known.get(one) ?? []),
    );
    return { synchronised, ...(behind.length > 0 && { catchingUp: Math.min(...behind) }) };
  };
  return (online) => {
    const state = stateOf(online);
    const isDue =
      state.synchronised.length < online.length || clock.now() - askedAt >= CAUGHT_UP_POLL_MS;
    if (isDue && !isAsking) void refresh();
    return state;
  };
}
