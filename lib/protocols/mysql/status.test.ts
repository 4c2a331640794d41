import { expect, test } from 'vitest';
import type { SqlConnection } from './connection.ts';
import { fetchSource, fetchSqlStatus, type SqlStatus } from './status.ts';
import { sqlView } from './view.ts';

const galera = (size: number, view: string): SqlStatus => ({
  kind: 'galera',
  serves: true,
  state: 'Synced',
  size,
  view,
});

const server = (readOnly: boolean, link: 'none' | 'up' | 'down' | 'forbidden'): SqlStatus => ({
  kind: 'replication',
  readOnly,
  link,
  lagSeconds: 0,
});

/** Polls every node twice, so that each has seen the others' status. */
function observe(...statuses: SqlStatus[]) {
  const view = sqlView(statuses.length);
  const poll = () =>
    new Map(
      statuses.map((status, index) => [
        'abc'[index] ?? '',
        view.observe('abc'[index] ?? '', status),
      ]),
    );
  poll();
  const observations = poll();
  const seen = [...observations.values()];
  return {
    members: seen.map(({ members }) => members.join('')),
    roles: seen.map(({ role }) => role),
    ...view.redundancy(observations),
  };
}

test('a Galera node that has bootstrapped alone shares no member with the others', () => {
  expect(observe(galera(1, 'x 1'), galera(2, 'x 7'), galera(2, 'x 7'))).toMatchObject({
    members: ['a', 'bc', 'bc'],
    full: false,
  });
});

test('a Galera node that has not noticed a new view yet still overlaps with the others', () => {
  expect(observe(galera(3, 'x 6'), galera(2, 'x 7'), galera(2, 'x 7')).members).toEqual([
    'abc',
    'abc',
    'abc',
  ]);
});

test('Galera is redundant only in one component of all nodes', () => {
  expect(observe(galera(3, 'x 6'), galera(3, 'x 6'), galera(3, 'x 6')).full).toBe(true);
  expect(observe(galera(1, 'x 1'), galera(1, 'y 1'), galera(1, 'z 1')).full).toBe(false);
});

test.for([
  [[server(false, 'none'), server(true, 'up')], { roles: ['primary', 'replica'], full: true }],
  [[server(false, 'none'), server(false, 'up')], { roles: ['primary', 'replica'], full: true }],
  [[server(false, 'none'), server(true, 'down')], { full: false }],
  [[server(false, 'none'), server(false, 'none')], { roles: ['primary', 'primary'], full: false }],
  [
    [server(false, 'forbidden'), server(true, 'forbidden')],
    { roles: ['unknown', 'replica'], known: false },
  ],
] as const)('replication: %j is %j', ([statuses, expected]) => {
  expect(observe(...statuses)).toMatchObject(expected);
});

test('Galera nodes that serve are synced, also while another node is absent', () => {
  const outside: SqlStatus = {
    kind: 'galera',
    serves: false,
    state: 'Initialized',
    size: 1,
    view: '',
  };
  expect(observe(galera(2, 'x 7'), galera(2, 'x 7'), outside)).toMatchObject({
    full: false,
    detail: '2 of 3 nodes synced, 1 of 3 voters absent, c is Initialized',
  });
});

test.for([
  ['Yes', 0, 'No', 1050, 'its SQL thread has stopped with error 1050'],
  ['Connecting', 2003, 'Yes', 0, 'its IO thread is not connected with error 2003'],
] as const)(
  'a replica names the thread that does not run: IO %s',
  async ([io, ioError, sql, sqlError, words]) => {
    const row = Object.fromEntries([
      ['Slave_IO_Running', io],
      ['Last_IO_Errno', ioError],
      ['Slave_SQL_Running', sql],
      ['Last_SQL_Errno', sqlError],
    ]);
    const connection = { query: async () => [[1]], records: async () => [row] };
    const status = await fetchSqlStatus(connection as unknown as SqlConnection);
    expect(observe(server(false, 'none'), status).detail).toContain(`; b: ${words}`);
  },
);

test.for([
  ['Yes', 'Yes', 'up'],
  ['Connecting', 'Yes', 'connecting'],
  ['Connecting', 'No', 'stopped'],
])('the link of a replica with the threads %s and %s is %s', async ([io, sql, link]) => {
  const row = Object.fromEntries([
    ['Master_Host', 'db-1'],
    ['Slave_IO_Running', io],
    ['Slave_SQL_Running', sql],
  ]);
  const connection = { records: async () => [row] } as unknown as SqlConnection;
  expect(await fetchSource(connection)).toMatchObject({ host: 'db-1', link });
});
