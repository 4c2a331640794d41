import { isExcepted } from '../../../core/cluster/health-check.ts';
import { downNodesIn, howDown, nameOf, stayingDown } from '../../../core/verdict/down-nodes.ts';
import { busyHostIn } from '../../../core/verdict/host-overload.ts';
import type { Measure } from '../../../core/verdict/measure.ts';
import { recoveryWaitOf, unhealthyPartsIn } from '../../../core/verdict/unhealthy.ts';

const NAMED = 3;

/**
 * Counts what was healthy before the first fault, and is not at the end, beyond what `nodes-down` counts.
 * A process can run and listen, and still answer every request with an error, or replicate nothing.
 */
export const unhealthy: Measure = {
  name: 'unhealthy',
  unit: 'count',
  kind: 'timing',
  stalls: 'none',
  implied: 'unless-failed',
  meaning:
    'health checks, clients and redundancy that were good before the faults, and not at the end',
  excuse: (history) => busyHostIn(history, recoveryWaitOf(history))?.because,
  of: (history) => {
    const final = history.events.recorded('phase').find(({ event }) => event.unhealthy);
    if (final === undefined) return [];
    const counted = stayingDown(history).map(nameOf);
    // After a short wait, a node that has not answered yet does not count as down.
    const slowNodes = downNodesIn(history)
      .map((node) => ({ name: nameOf(node), problem: howDown(node) }))
      .filter(({ name }) => !counted.includes(name));
    const all = [...slowNodes, ...unhealthyPartsIn(history)]
      .filter(({ name }) => !isExcepted(name, history.header.mayStayUnhealthy))
      .map(({ name, problem }) => `${name}: ${problem}`);
    const more = all.length > NAMED ? [`and ${all.length - NAMED} more`] : [];
    return [
      {
        status: 'known',
        subject: {},
        value: all.length,
        resolution: 0,
        evidence: [final.position],
        note: [...all.slice(0, NAMED), ...more].join('; '),
      },
    ];
  },
};
