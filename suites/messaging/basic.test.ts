import { expect } from 'vitest';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import { messagingDeaf, messagingNotMissed, messagingSynRetries } from './basic.ts';

/** The measure's note on when the first server was unresponsive, and what ended that. */
const deafnessIn = ({ measurements }: Report): string | undefined =>
  measurements
    .find(({ measure }) => measure.name === 'deaf')
    ?.findings.find(({ subject }) => subject.machine === 'rpc-1')?.note;

test(
  'a server that is silently partitioned from its broker node stays unresponsive until it is restarted',
  fails(messagingDeaf, ['deaf']),
  (report) => expect(deafnessIn(report)).toContain('the server recovered when it was restarted'),
);

test(
  'a server whose kernel abandons a connection attempt after 3 s moves to another node',
  passes(messagingSynRetries),
);

test(
  'with the default net_ticktime, the server then waits until the cluster detects the powered-off node',
  fails(messagingNotMissed, ['rto.servers']),
);
