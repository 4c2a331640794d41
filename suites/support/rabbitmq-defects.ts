import { stayingDown } from '../../lib/core/verdict/down-nodes.ts';
import { loggedBy } from './logs.ts';
import type { Variation } from './outcome.ts';

/**
 * Log lines of defects in RabbitMQ 3.10.8 on Erlang 25. They occur at random, and keep a node that
 * paused or lost power down until it is restarted (docs/systems/rabbitmq.md).
 */
const DEFECTS =
  /failed_to_start_child,rabbit_mgmt_external_stats|Global hang workaround: global state on/;

/**
 * If a node logs such a defect and does not come back, the run must fail for that. The other nodes
 * must still serve in time, and no message may be lost. The next fault is not injected while a node is down.
 */
export const aNodeStayedDown: Variation = (report) => {
  const machines = loggedBy(report, DEFECTS);
  const down = report.history.events.of('phase').flatMap((phase) => phase.down ?? []);
  if (!down.some(({ machine }) => machines.includes(machine))) return undefined;
  // `nodes-down` counts all services together, and the defect explains only the broker.
  if ([...down, ...stayingDown(report.history)].some(({ service }) => service !== 'rabbitmq'))
    return undefined;
  const asserted = report.verdict.judgements.filter(
    ({ measure }) => measure.name === 'rto.redundancy',
  );
  const neverReturned = asserted.some(({ verdict }) => verdict === 'fail')
    ? ['rto.redundancy']
    : [];
  return {
    name: `a defect of RabbitMQ 3.10 kept ${machines.join(' and ')} down`,
    failsBy: ['nodes-down', ...neverReturned],
    mayBeUnknown: /no final read of [^,]* \(live\)/,
    mayBeInconclusive: /\bfault \d+ was not injected, because the cluster had not recovered/,
  };
};

/**
 * The log lines with which RabbitMQ pauses: its peers had disconnected from it, or it sees too few
 * of them.
 */
export const PAUSES =
  /We will therefore pause until the \*entire\* cluster recovers|Cluster minority\/secondary status detected/;
