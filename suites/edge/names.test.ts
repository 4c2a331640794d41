import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import { edgeDnsBrief, edgeDnsDown } from './names.ts';

test(
  'HAProxy outlasts a short DNS outage, and keepalived notices an interface that is down',
  passes(edgeDnsBrief),
  (report) => expect(loggedBy(report, /Entering FAULT STATE/)).toHaveLength(1),
);

test(
  'HAProxy drops all servers when DNS fails for longer than its hold time',
  fails(edgeDnsDown, ['longest-outage']),
  (report) => expect(firstValue(report, 'rto.redundancy')).toBeGreaterThan(50_000),
);
