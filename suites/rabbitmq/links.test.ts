import { expect } from 'vitest';
import type { Report } from '../support/scenario-test.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  rabbitmqFederationNoAck,
  rabbitmqFederationOnConfirm,
  rabbitmqFederationOnPublish,
  rabbitmqShovelNoAck,
  rabbitmqShovelOnConfirm,
  rabbitmqShovelOnPublish,
} from './links.ts';

function isLateAndDoubled(report: Report) {
  expect(firstValue(report, 'delivery-delay')).toBeGreaterThan(9_000);
  expect(firstValue(report, 'duplicates')).toBeGreaterThan(0);
}

test(
  'a shovel with on-confirm delivers late and twice, and loses nothing',
  passes(rabbitmqShovelOnConfirm),
  isLateAndDoubled,
);

test(
  'a shovel with on-publish loses what it had sent into the cut',
  fails(rabbitmqShovelOnPublish, ['lost-writes']),
);

test('a shovel with no-ack loses that too', fails(rabbitmqShovelNoAck, ['lost-writes']));

test(
  'federation with on-confirm delivers late and twice, and loses nothing',
  passes(rabbitmqFederationOnConfirm),
  isLateAndDoubled,
);

test(
  'federation with on-publish does the same, because it publishes downstream',
  passes(rabbitmqFederationOnPublish),
  isLateAndDoubled,
);

test(
  'federation with no-ack loses what was sent into the cut',
  fails(rabbitmqFederationNoAck, ['lost-writes']),
);
