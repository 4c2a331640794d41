import type { Clock } from '../../core/clock.ts';
import type { ClusterAnswer } from './answers.ts';

/** How long a node's cluster status stays valid. */
const BELIEVE_FOR_MS = 2_000;
/**
 * The polling interval for a healthy cluster. This request costs every node several times as much
 * as the queue request.
 */
const WHILE_WHOLE_EVERY_MS = 1_000;

/**
 * A node's cluster status. It is fetched in the background, because the request may wait for an
 * unresponsive peer.
 */
export interface ClusterView {
  /**
   * Returns the last status while it is valid, and starts a refresh. Refreshes are rare while the
   * cluster is healthy.
   */
  take(): ClusterAnswer | undefined;
  /** Signals that something has changed. For one second, every `take` starts a refresh. */
  doubt(): void;
}

export function viewCluster(
  ask: () => Promise<ClusterAnswer>,
  { clock, nodes }: { readonly clock: Pick<Clock, 'now'>; readonly nodes: number },
): ClusterView {
  let asking = false;
  let doubtedAt = Number.NEGATIVE_INFINITY;
  let held: { readonly value: ClusterAnswer; readonly askedAt: number } | undefined;
  const next = async (): Promise<void> => {
    asking = true;
    const askedAt = clock.now();
    const value = await ask().catch(() => undefined);
    held = value && { value, askedAt };
    asking = false;
  };
  const isCalm = (): boolean =>
    held?.value.running.length === nodes &&
    held.value.partitioned.length === 0 &&
    held.askedAt - doubtedAt > WHILE_WHOLE_EVERY_MS &&
    clock.now() - held.askedAt < WHILE_WHOLE_EVERY_MS;
  return {
    take: () => {
      if (!asking && !isCalm()) void next();
      return held && clock.now() - held.askedAt <= BELIEVE_FOR_MS ? held.value : undefined;
    },
    doubt: () => {
      doubtedAt = clock.now();
    },
  };
}
