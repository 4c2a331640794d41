import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { unread } from '../support/outcome.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmq4PeersReset,
  rabbitmq310,
  rabbitmqPlainOtherNode,
  rabbitmqRamNode,
  rabbitmqRamNodeAlone,
  rabbitmqSingle,
  rabbitmqSingleDown,
} from './modes.ts';

test('a single node keeps its messages through a restart', passes(rabbitmqSingle));

test('a single node is down for as long as its machine', fails(rabbitmqSingleDown, ['rto.all']));

test(
  'a plain cluster survives the loss of a node without the queue',
  passes(rabbitmqPlainOtherNode),
);

test('a RAM node returns while a disc node runs', passes(rabbitmqRamNode), ({ history }) =>
  expect(history.events.of('observation').map(({ state }) => state['ram'])).toContain('rabbitmq-2'),
);

test(
  'a RAM node does not start alone',
  fails(rabbitmqRamNodeAlone, ['failed-steps', 'nodes-down'], { unknown: unread('phantoms') }),
);

test('a mirror of RabbitMQ 3.10 takes over as predicted', passes(rabbitmq310));

test(
  'a reset between peers breaks the links between the nodes',
  passes(rabbitmq4PeersReset, {
    also: ({ history: { events } }) => {
      const end = events.of('phase').at(-1)?.t ?? 0;
      const last = events.of('observation').filter(({ t }) => t > end - 2_000 && t <= end);
      return last.some(({ state }) => state['partitioned'])
        ? { name: 'the cluster stayed split', failsBy: ['unhealthy'] }
        : undefined;
    },
  }),
  (report) => {
    expect(loggedBy(report, /node 'rabbit@rabbitmq-\d' down/)).toHaveLength(3);
    const split = report.history.events
      .of('observation')
      .filter(({ state }) => state['partitioned']);
    const full = report.history.events.of('redundancy').filter((one) => one.full);
    expect(full.filter(({ t }) => split.some((one) => one.t === t))).toEqual([]);
  },
);
