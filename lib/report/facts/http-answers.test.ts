import { expect, test } from 'vitest';
import { historyOfLoad, operationEvents } from '../../judge/measures/testing/literal-history.ts';
import { conditionsOf } from './conditions.ts';

test.for([
  [{ request: 'GET /', status: 300 }, '(GET / answered 300)'],
  [{ request: 'POST /in', status: 201, text: 'token' }, '(POST /in answered 201 with "token")'],
  [{ request: 'GET /?token=a1b2c3', status: 200 }, '(GET /?token=*** answered 200)'],
  [{ status: 200 }, '(/old answered 200)'],
] as const)('the conditions name successes like %j, and no failures', ([answer, words]) => {
  const success = { f: 'get', value: '/old', answer };
  const failure = { ...success, type: 'info', answer: { status: 503 } } as const;
  const history = historyOfLoad('requests', operationEvents([success, failure, success]));
  expect(conditionsOf(history)).toContain(`from 1 client ${words};`);
});
