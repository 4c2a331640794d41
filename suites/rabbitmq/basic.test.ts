import { expect, type TestContext } from 'vitest';
import { predictRabbitmqKill, type Report } from '../../lib/index.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmqMirrored,
  rabbitmqPlain,
  rabbitmqQuorum,
  rabbitmqQuorumLosesItsMember,
  rabbitmqSynchronised,
  rabbitmqUnsynchronised,
} from './basic.ts';

const killed = predictRabbitmqKill();
/** All nodes lose power. */
const BLACKOUT = rabbitmqMirrored.schedule.length - 1;

test(
  'every way of losing nodes causes a mirrored queue at most the predicted downtime, and loses no message',
  passes(rabbitmqMirrored, { unless: startsSlowlyHere }),
  (report) => expect(returnOf(report).clientsMs).toBeLessThanOrEqual(killed.maxMs),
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
 * Skips the test if only a slow host broke the limit, which includes the start of three nodes. That
 * is the case if the start was no slower than the clean restart at the end of the same run, clients
 * recovered with the nodes, and every other assertion passed.
 */
function startsSlowlyHere(report: Report, { skip }: TestContext): boolean {
  const { doubts, judgements } = report.verdict;
  const [late, ...others] = judgements.filter(({ verdict }) => verdict !== 'pass');
  const isLate = late?.measure.name === 'rto.all' && late.finding.subject.blow === BLACKOUT;
  if (!isLate || others.length > 0 || doubts.length > 0) return false;
  const { startMs, restartMs, clientsMs } = returnOf(report);
  if (!(startMs <= restartMs && clientsMs <= killed.maxMs)) return false;
  return skip(`not shown: rabbitmq-mirrored: ${late.because}, and three nodes start slowly here`);
}

/**
 * The time from power-on to a full cluster, the extra time until clients recovered, and the time of
 * a clean restart.
 */
function returnOf({ history: { events }, measurements }: Report) {
  const timeOf = (type: 'injected' | 'healed') =>
    events.of(type).find(({ index }) => index === BLACKOUT)?.t ?? Number.NaN;
  const since = events.of('redundancy').filter(({ t }) => t > timeOf('injected'));
  const reducedAt = since.findIndex(({ full }) => !full);
  const wholeAt = since.slice(reducedAt).find(({ full }) => full)?.t ?? Number.NaN;
  const downtime = measurements
    .find(({ measure }) => measure.name === 'rto.all')
    ?.findings.find(({ subject }) => subject.blow === BLACKOUT);
  const downtimeMs = downtime?.status === 'known' ? downtime.value : Number.NaN;
  const reads = events.of('final-read');
  const live = reads.findLast(({ pass }) => pass === 'live')?.t ?? Number.NaN;
  const restarted = reads.find(({ pass }) => pass === 'restarted')?.t ?? Number.NaN;
  return {
    startMs: wholeAt - timeOf('healed'),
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
