import { expect } from 'vitest';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  cephUpgrade,
  haproxyUpgrade,
  rabbitmqMixed,
  rabbitmqToQuorumQueues,
  rabbitmqUpgrade,
  rabbitmqUpgradeWithoutFlags,
  redisToValkey,
  valkeyRollback,
} from './upgrades.ts';

const resultsOf = ({ history }: Report) =>
  history.events.of('healed').flatMap(({ results = [] }) => results);
const failuresOf = (report: Report) => resultsOf(report).flatMap(({ failure }) => failure ?? []);
const logOf = ({ history }: Report, machine: string) =>
  history.events
    .of('log')
    .filter((event) => event.machine === machine)
    .map(({ line }) => line)
    .join('\n');

test('RabbitMQ keeps its messages through a rolling upgrade', passes(rabbitmqUpgrade), (report) => {
  for (const machine of ['rabbitmq-1', 'rabbitmq-2', 'rabbitmq-3'])
    expect(logOf(report, machine)).toMatch(/Starting RabbitMQ 4\.2/);
});

test(
  'without a required feature flag, the upgraded node does not start, and the others serve',
  fails(rabbitmqUpgradeWithoutFlags, ['rto.redundancy', 'failed-steps', 'nodes-down']),
  (report) =>
    expect(failuresOf(report)).toEqual([
      expect.stringContaining('required feature flag not enabled'),
    ]),
);

test(
  'a mirrored queue becomes a quorum queue with all its messages',
  passes(rabbitmqToQuorumQueues),
);

test('Valkey takes over from Redis without a lost write', passes(redisToValkey), (report) => {
  expect(resultsOf(report).at(-1)?.machine).toBe('redis-1');
  expect(logOf(report, 'redis-1')).toMatch(/Valkey version=9/);
});

test(
  'Redis cannot read the data of Valkey, so that rollback fails',
  fails(valkeyRollback, ['failed-steps', 'nodes-down']),
  (report) =>
    expect(failuresOf(report)).toEqual([expect.stringMatching(/redis ended with code 1/)]),
);

test(
  'the virtual IP is served through an upgrade of HAProxy, and through its rollback',
  passes(haproxyUpgrade),
  (report) => expect(resultsOf(report)).toHaveLength(4),
);

test(
  'Ceph keeps its objects through an upgrade, in the order of its manual',
  passes(cephUpgrade),
  (report) =>
    expect(
      resultsOf(report)
        .slice(0, 9)
        .map(({ service }) => service),
    ).toEqual(['mon', 'mgr', 'osd'].flatMap((one) => [one, one, one])),
);

test('RabbitMQ 4.1 and 4.2 serve one quorum queue together', passes(rabbitmqMixed));
