import { busyHostIn } from '../core/busy-host.ts';
import { type DownNode, downNodesIn, dueFrom, summarizeDown, wasIdle } from '../core/down-nodes.ts';
import type { History } from '../core/history.ts';
import type { Measure } from '../core/measure.ts';

/** A scenario may wait for recovery only briefly. A process that runs is not called hung after less than this. */
const HUNG_AFTER_MS = 30_000;

/**
 * Services that did not come back. Every scenario fails by it: the other nodes may serve all clients in time, and data
 * that can't be read is only unknown.
 */
export const nodesDown: Measure = {
  name: 'nodes-down',
  unit: 'count',
  kind: 'timing',
  stalls: 'none',
  implied: true,
  meaning: 'services that did not come back after the faults, or after the final restart',
  excuse: (history) => {
    const nodes = stayingDown(history);
    if (nodes.some((node) => wasIdle(node, history))) return undefined;
    const busy = nodes.map((node) =>
      busyHostIn(history, { from: dueFrom(node, history), until: node.untilMs }),
    );
    return busy.includes(undefined) ? undefined : busy[0]?.because;
  },
  of: (history) => {
    if (!history.events.of('phase').some(({ down }) => down !== undefined)) return [];
    const nodes = stayingDown(history);
    return [
      {
        status: 'known',
        subject: {},
        value: nodes.length,
        resolution: 0,
        evidence: [...new Set(nodes.map(({ evidence }) => evidence))],
        note: nodes.length === 0 ? '' : summarizeDown(nodes),
      },
    ];
  },
};

/** The final restart has a time limit of its own, which is the product's. */
const stayingDown = (history: History): readonly DownNode[] =>
  downNodesIn(
    history,
    (node) =>
      node.state === 'exited' ||
      node.after === 'restart' ||
      node.untilMs - dueFrom(node, history) >= HUNG_AFTER_MS,
  );
