import { passes, test } from '../support/scenario-test.ts';
import { smokeEdge } from './scenarios.ts';

test(
  'keepalived and HAProxy fail over in time after a kill, a power cut and a partition, and lose no row',
  passes(smokeEdge),
);
