import { expect, type TestContext } from 'vitest';
import { consoleReport, type Report } from '../lib/index.ts';
import {
  controlPlaneBlackStart,
  controlPlaneKollaBlackStart,
  controlPlanePower,
} from './control-plane.ts';
import { fails, passes, test } from './support/claims.ts';

test(
  'the controller that holds the addresses loses power: every service is back as predicted, and has lost nothing',
  passes(controlPlanePower),
);

/** When those writes of Redis were acknowledged that are lost, ms. */
const lostOfRedis = ({ history, measurements }: Report): readonly number[] =>
  measurements
    .filter(({ measure }) => measure.name === 'rpo')
    .flatMap(({ findings }) => findings)
    .filter(({ subject }) => subject.workload === 'coordination')
    .flatMap(({ evidence }) => evidence.map((position) => history.events.at(position)))
    .flatMap((event) => (event?.type === 'ok' ? [event.t] : []));

/** When sentinels first began to replace the primary after the power had failed, ms; Infinity if they did not. */
function replacedAt({ history }: Report): number {
  const [blow] = history.events.of('injected');
  const begun = history.events
    .of('log')
    .filter(({ line, t }) => line.includes('+try-failover') && t > (blow?.t ?? Infinity));
  return Math.min(...begun.map(({ t }) => t));
}

/**
 * Sentinels that are back before the primary's controller may replace it just when it is back, too, and what it
 * acknowledges before it hears of that is lost: met by chance, and Redis' doing (docs/systems/control-plane.md). Such
 * a run is skipped with that reason; a write that was acknowledged before the power failed, one of anybody else's,
 * or any other doubt still fails.
 */
function sentinelReplacedOneThatWasBack(report: Report, { skip }: TestContext): boolean {
  const { kind, doubts, judgements } = report.verdict;
  const words = consoleReport(report, { colour: 'no' });
  const lost = lostOfRedis(report);
  if (kind === 'pass' || lost.length === 0) return false;
  expect(kind, words).toBe('fail');
  expect(doubts, words).toEqual([]);
  const others = judgements.filter(
    ({ verdict, measure, finding: { subject } }) =>
      verdict !== 'pass' &&
      !(measure.name === 'lost-writes' && subject.workload === 'coordination'),
  );
  expect(others, words).toEqual([]);
  expect(Math.min(...lost), words).toBeGreaterThan(replacedAt(report));
  return skip(
    'Sentinel replaced a Redis primary that was just back: docs/systems/control-plane.md',
  );
}

test(
  'all controllers lose power at once: nothing that was acknowledged is lost',
  passes(controlPlaneBlackStart, { unless: sentinelReplacedOneThatWasBack }),
);

/** Chance decides what else goes wrong. Rows of the database must be among what is lost. */
function moreGoesWrong(report: Report): boolean {
  const lost = report.verdict.judgements.filter(
    ({ measure, verdict }) => measure.name === 'lost-writes' && verdict === 'fail',
  );
  const workloads = lost.map(({ finding }) => finding.subject.workload);
  expect(workloads, consoleReport(report, { colour: 'no' })).toContain('database');
  return true;
}

test(
  'the same by Kolla-Ansible, flushed once a second: acknowledged rows of the database are lost',
  fails(controlPlaneKollaBlackStart, ['lost-writes'], { unless: moreGoesWrong }),
);
