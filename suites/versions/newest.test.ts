import { expect } from 'vitest';
import { at, chaos, exec, machine, seconds } from '../../lib/index.ts';
import { expectCleanStart } from '../support/ceph.ts';
import { lostAnElection } from '../support/redis-elections.ts';
import { firstValue, passes, test } from '../support/scenario-test.ts';
import {
  cephNewest,
  pacemakerNewest,
  rabbitmqNewest,
  rabbitmqStreamKill,
  redisNewest,
  valkeyNewest,
} from './newest.ts';

for (const [product, version, expected] of [
  ['RabbitMQ', '4.2', passes(rabbitmqNewest)],
  ['Redis', '8', passes(redisNewest, { or: lostAnElection })],
  ['Valkey', '9', passes(valkeyNewest, { or: lostAnElection })],
  ['Ceph', '18', passes(cephNewest)],
  ['Pacemaker', '3.0', passes(pacemakerNewest)],
] as const)
  test(`${product} ${version} passes the smoke scenario`, expected, (report) => {
    const { history } = report;
    if (product === 'Ceph') expectCleanStart(report);
    expect(history.header.versions[`version of ${product}`]).toMatch(new RegExp(`^${version}\\.`));
    // A node of this version tells its settings.
    const settings = history.events.of('phase').flatMap((phase) => phase.settings ?? []);
    expect(settings.filter(({ untold }) => untold !== undefined)).toEqual([]);
  });

/** A line of the log can reach the history later than the poll that shows its effect. */
const LOG_DELAY_MS = 500;

test(
  'a stream keeps its messages when a node is killed, and is redundant once that node runs its replica',
  passes(rabbitmqStreamKill),
  (report) => {
    const { events } = report.history;
    const killedAt = events.of('injection')[0]?.t ?? Number.NaN;
    const started = events
      .of('log')
      .find(
        ({ t, machine, line }) =>
          t > killedAt && machine === 'rabbitmq-1' && line.includes('osiris replica starting'),
      );
    expect(firstValue(report, 'rto.redundancy')).toBeGreaterThan(
      (started?.t ?? Number.NaN) - killedAt - LOG_DELAY_MS,
    );
  },
);

const ABSENT_S = 4;
const REPLICA = 'blackstart-stream rabbit@rabbitmq-3';

const streamReplicaDeleted = chaos('rabbitmq-stream-replica-deleted', {
  ...rabbitmqStreamKill,
  title: 'A replica of a stream is deleted and added again, while its node keeps running',
  schedule: [
    at(
      seconds(1),
      exec({
        command: `rabbitmq-streams delete_replica ${REPLICA}; sleep ${ABSENT_S}; rabbitmq-streams add_replica ${REPLICA}`,
      }),
      machine(1),
    ),
  ],
});

test(
  'a stream is not redundant while a running node lacks its replica',
  passes(streamReplicaDeleted),
  (report) => {
    expect(firstValue(report, 'rto.redundancy')).toBeGreaterThan(seconds(ABSENT_S));
  },
);
