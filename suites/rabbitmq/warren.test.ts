import { fails, passes, test } from '../support/scenario-test.ts';
import { rabbitmqWarren, rabbitmqWarrenWithoutDisk } from './warren.ts';

test('a warren loses nothing if the disk moves to the passive machine', passes(rabbitmqWarren));

test(
  'a passive node that starts without the disk has no messages',
  fails(rabbitmqWarrenWithoutDisk, ['lost-writes']),
);
