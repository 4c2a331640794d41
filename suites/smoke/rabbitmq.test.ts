import { aPausingNodeConfirmed } from '../support/rabbitmq-pauses.ts';
import { passes, test } from '../support/scenario-test.ts';
import { smokeRabbitmq } from './scenarios.ts';

test(
  'a mirrored queue recovers in time from a kill, a power cut and a partition, and loses no message',
  passes(smokeRabbitmq, { or: aPausingNodeConfirmed }),
);
