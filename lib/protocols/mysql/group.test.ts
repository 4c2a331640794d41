import { expect, test } from 'vitest';
import type { Server } from '../servers.ts';
import { sqlClient } from './client.ts';
import type { SqlConnection } from './connection.ts';
import { classify } from './errors.ts';
import { absenceOf, countOfGroup, fetchGroupStatus, type GroupStatus } from './group-status.ts';
import { sqlView } from './view.ts';

/** Each view lists the members by name, and an unreachable one in upper case. All are writable, and have no role, as in MySQL 5.7. */
async function observe(views: Readonly<Record<string, string>>) {
  const view = sqlView({ nodes: [...'abc'].map((machine) => ({ machine })) });
  const observations = new Map();
  for (const [name, members] of [...Object.entries(views), ...Object.entries(views)]) {
    const rows = [...members].map((one) =>
      Object.fromEntries([
        ['MEMBER_ID', `id-${one}`],
        ['MEMBER_STATE', /[a-z]/.test(one) ? 'ONLINE' : 'UNREACHABLE'],
      ]),
    );
    const sql = { query: async () => [[`id-${name}`, 0]], records: async () => rows };
    const status = await fetchGroupStatus(sql as unknown as SqlConnection);
    observations.set(name, view.observe(name, status));
  }
  return { ...Object.fromEntries(observations), ...view.redundancy(observations) };
}

test('the primaries of one group are redundant, and share their members', async () => {
  expect(await observe({ a: 'abc', b: 'abc', c: 'abc' })).toMatchObject({
    a: { role: 'primary', members: ['a', 'b', 'c'] },
    full: true,
  });
});

test('a member that has bootstrapped alone shares no member with the others', async () => {
  expect(await observe({ a: 'a', b: 'bc', c: 'bc' })).toMatchObject({
    a: { role: 'primary', members: ['a'] },
    b: { role: 'primary', members: ['b', 'c'] },
    full: false,
  });
});

test.for([
  ['aBC', 'without a majority'],
  ['', 'OFFLINE'],
] as const)('a writable member with the view %j is no primary', async ([a, state]) => {
  expect(await observe({ a, b: 'bc', c: 'bc' })).toMatchObject({
    a: { role: 'none', outside: expect.stringContaining(`Group Replication was ${state}`) },
    full: false,
  });
});

test.for([
  ['nothing', undefined, true],
  ['joins', 'joins', true],
  ['joins', undefined, undefined],
  ['joins', 'bootstraps', undefined],
  ['bootstraps', 'nothing', undefined],
] as const)('on boot, a member: %s; its peer: %s; needs an operator: %s', ([own, peer, needs]) => {
  const member = (onBoot: GroupStatus['onBoot']) =>
    ({ onBoot, serves: !onBoot, state: onBoot ? 'OFFLINE' : 'ONLINE' }) as GroupStatus;
  expect(absenceOf(member(own), [own, peer].map(member)).needsOperator).toBe(needs);
});

/** The outcome of an operation that always gets this error from a proxy. */
async function through(comment: string, code: string, member: 'online' | 'left' = 'online') {
  const proxy = { id: 'proxy' } as Server;
  const query = async (text: string) =>
    text.includes('group_replication') && member === 'left'
      ? Promise.reject(new Error('not online'))
      : [[comment]];
  const sql = { query } as unknown as SqlConnection;
  let attempts = 0;
  const carry = async () => {
    attempts += 1;
    throw Object.assign(new Error(code), { code });
  };
  const client = sqlClient({ nodes: [], entries: [proxy] }, { carry }, async () => true);
  await client.greet(sql, proxy);
  const type = await client
    .execute(sql, { f: 'add', value: 1 })
    .catch((error: unknown) => classify(error).type);
  return [type, attempts];
}

test('behind ProxySQL, a refusal may be that of a second attempt', async () => {
  expect(await through('MySQL', 'ER_OPTION_PREVENTS_STATEMENT')).toEqual(['fail', 1]);
  expect(await through('(ProxySQL)', 'ER_OPTION_PREVENTS_STATEMENT')).toEqual(['info', 1]);
});

test('a rollback by the group is a conflict only if the member is known to be still online', async () => {
  const code = 'ER_TRANSACTION_ROLLBACK_DURING_COMMIT';
  expect(await through('MySQL', code)).toEqual(['fail', 6]);
  expect(await through('MySQL', code, 'left')).toEqual(['info', 1]);
  expect(await through('(ProxySQL)', code)).toEqual(['info', 1]);
});

test('transactions from outside the group are not compared', async () => {
  const sql = { query: async () => [['AA-1', 'aa-1:1-5:8,\nbb-2:1-90']] };
  expect(await countOfGroup(sql as unknown as SqlConnection)).toBe(6);
});
