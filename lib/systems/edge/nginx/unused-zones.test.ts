import { expect, test } from 'vitest';
import { statementsIn } from './statements.ts';
import { unusedZones } from './unused-zones.ts';

const TEXT = `http {
  limit_req_zone $remote_addr zone=one:1m rate=1r/s;
  limit_conn_zone $remote_addr zone=two:1m;
  server {
    limit_conn two 5;
    location / { limit_req zone=one burst=5; }
  }
}`;

const named = (leftOut: string) => {
  const all = statementsIn(TEXT) ?? [];
  const inner = all[0]?.inner?.flatMap((one) => [one, ...(one.inner ?? [])]) ?? [];
  const gone = new Set(inner.filter(({ name }) => name === leftOut));
  return unusedZones(all, gone).map(({ name }) => name);
};

test('a zone is unused if all directives that use it are left out', () => {
  expect(named('')).toEqual([]);
  expect(named('location')).toEqual(['limit_req_zone']);
  expect(named('server')).toEqual(['limit_req_zone', 'limit_conn_zone']);
});
