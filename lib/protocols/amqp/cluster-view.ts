import type { Clock } from '../../core/async/clock.ts';
import { type UnreadableAnswer, unreadableIn } from '../../core/errors/unreadable-answer.ts';
import type { ClusterStatus } from './node-status.ts';

/** How long a node's cluster status stays valid. */
const VALID_FOR_MS = 2_000;
/**
 * The polling interval for a healthy cluster. This request costs every node several times as much
 * as the queue request.
 */
const HEALTHY_POLL_MS = 1_000;

/**
 * A node's cluster status. It is fetched in the background, because the request may wait for an
 * unresponsive peer.
 */
export interface ClusterView {
  /**
   * Returns the last status while it is valid, and starts a refresh. Refreshes are rare while the
   * cluster is healthy.
   */
  take(): ClusterStatus | undefined;
  /** Signals that something has changed. For one second, every `take` starts a refresh. */
  inconclusiveReason(): void;
  /** Whether the last status was requested after the last change. */
  isCurrent(): boolean;
  /** The last answer, if it could not be parsed. */
  unreadable(): UnreadableAnswer | undefined;
}

export function viewCluster(
  ask: () => Promise<ClusterStatus>,
  { clock, nodes }: { readonly clock: Pick<Clock, 'now'>; readonly nodes: number },
): ClusterView {
  let asking = false;
  let unreadable: UnreadableAnswer | undefined;
  let changedAt = Number.NEGATIVE_INFINITY;
  let held: { readonly value: ClusterStatus; readonly askedAt: number } | undefined;
  const next = async (): Promise<void> => {
    asking = true;
    const askedAt = clock.now();
    [held, unreadable] = await ask().then(
      (value) => [{ value, askedAt }, undefined] as const,
      (error: unknown) => [undefined, unreadableIn(error)] as const,
    );
    asking = false;
  };
  const isCalm = (): boolean =>
    held?.value.running.length === nodes &&
    held.value.partitioned.length === 0 &&
    held.askedAt - changedAt > HEALTHY_POLL_MS &&
    clock.now() - held.askedAt < HEALTHY_POLL_MS;
  return {
    take: () => {
      if (!asking && !isCalm()) void next();
      return held && clock.now() - held.askedAt <= VALID_FOR_MS ? held.value : undefined;
    },
    isCurrent: () => held !== undefined && held.askedAt >= changedAt,
    unreadable: () => unreadable,
    inconclusiveReason: () => {
      changedAt = clock.now();
    },
  };
}
