import { expect, test } from 'vitest';
import type { DownService } from '../../lib/core/history/format/run-events.ts';
import { reportOf } from '../../lib/core/verdict/report.ts';
import { literalHistory } from '../../lib/judge/measures/testing/literal-history.ts';
import { aNodeStayedDown } from '../support/rabbitmq-defects.ts';

const HANG = 'Global hang workaround: global state on rabbit@b seems broken';

const exited = (service: string): DownService => ({
  machine: 'a',
  service,
  sinceMs: 0,
  lastLines: [],
  state: 'exited',
  exitCode: 1,
});

function outcomeOf(line: string, afterFaults: string[], afterRestart: string[] = []) {
  const history = literalHistory([
    { t: 1, type: 'log', machine: 'a', service: 'rabbitmq', line },
    { t: 2, type: 'phase', phase: 'final', down: afterFaults.map(exited) },
    { t: 3, type: 'end', outcome: 'complete', down: afterRestart.map(exited) },
  ]);
  return aNodeStayedDown(reportOf(history, [], []));
}

test('a broker node that logs the defect and stays down must fail the run', () => {
  expect(outcomeOf(HANG, ['rabbitmq'])).toMatchObject({ failsBy: ['nodes-down'] });
});

test.each([
  ['a broker node that did not log it', 'starting', ['rabbitmq'], []],
  ['another service on its machine', HANG, ['galera'], []],
  ['a second service that stays down', HANG, ['rabbitmq', 'galera'], []],
  ['a service that does not return from the final restart', HANG, ['rabbitmq'], ['galera']],
])('the defect does not explain %s', (_, line, afterFaults, afterRestart) => {
  expect(outcomeOf(line, afterFaults, afterRestart)).toBeUndefined();
});
