import { expect } from 'vitest';
import { predictRabbitmqKill, rto } from '../../lib/index.ts';
import { expectReturn } from '../support/rabbitmq-returns.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmqMirrored,
  rabbitmqPlain,
  rabbitmqQuorum,
  rabbitmqQuorumLosesItsMember,
  rabbitmqSynchronised,
  rabbitmqUnsynchronised,
  usualReturns,
} from './basic.ts';

const killed = predictRabbitmqKill();
/** All nodes lose power. */
const BLACKOUT = rabbitmqMirrored.schedule.length - 1;

test(
  'every way of losing nodes causes a mirrored queue at most the predicted downtime, given the time that nodes take to start, and loses no message',
  passes(rabbitmqMirrored),
  (report) => {
    const { offMs, restartMs, clientsMs } = returnOf(report);
    expect(clientsMs).toBeLessThanOrEqual(killed.maxMs);
    expectReturn(report, usualReturns.majority, rto.all.atMost);
    // The start of three nodes depends on the host's CPUs. On a slow host, it may take as long as the clean
    // restart at the end of the same run.
    const { fault, usualMs } = usualReturns.all;
    const hereMs = Math.max(usualMs, offMs + restartMs + killed.maxMs);
    expectReturn(report, { fault, usualMs: hereMs }, rto.all.atMost);
  },
);

test(
  'every way of losing its leader causes a quorum queue at most the predicted downtime, and loses no message',
  passes(rabbitmqQuorum),
);

test(
  'an unsynchronised mirror takes over, and the messages that it never got are lost',
  fails(rabbitmqUnsynchronised, ['lost-writes']),
);

/**
 * The time without power, the time of a clean restart, and how long after the full cluster the
 * clients recovered.
 */
function returnOf({ history: { events }, measurements }: Report) {
  const timeOf = (type: 'injected' | 'healed') =>
    events.of(type).find(({ index }) => index === BLACKOUT)?.t ?? Number.NaN;
  const since = events.of('redundancy').filter(({ t }) => t > timeOf('injected'));
  const reducedAt = since.findIndex(({ full }) => !full);
  const wholeAt = since.slice(reducedAt).find(({ full }) => full)?.t ?? Number.NaN;
  const downtime = measurements
    .find(({ measure }) => measure.name === 'rto.all')
    ?.findings.find(({ subject }) => subject.faultIndex === BLACKOUT);
  const downtimeMs = downtime?.status === 'known' ? downtime.value : Number.NaN;
  const reads = events.of('final-read');
  const live = reads.findLast(({ pass }) => pass === 'live')?.t ?? Number.NaN;
  const restarted = reads.find(({ pass }) => pass === 'restarted')?.t ?? Number.NaN;
  return {
    offMs: timeOf('healed') - timeOf('injected'),
    restartMs: restarted - live,
    clientsMs: timeOf('injected') + downtimeMs - wholeAt,
  };
}

test('a synchronised mirror takes over with every message', passes(rabbitmqSynchronised));

test(
  'a queue on one node is down for as long as that node, and returns with every message',
  fails(rabbitmqPlain, ['rto.all']),
);

test(
  'a quorum queue loses nothing under the faults that an unsynchronised mirror does not survive',
  passes(rabbitmqQuorumLosesItsMember),
);
