import { expect, test } from 'vitest';
import { mysql } from '../../../protocols/mysql/protocol.ts';
import { groupsOf } from './groups.ts';
import type { Listener } from './project.ts';

const listener = (id: string) =>
  ({
    id,
    service: id,
    address: id,
    port: 3306,
    spoken: 'mysql',
    protocol: mysql,
  }) as unknown as Listener;

test('servers behind one port of a proxy are one system, even if they have not joined each other', () => {
  const [one, two, other, proxy] = [
    listener('one'),
    listener('two'),
    listener('other'),
    listener('lb'),
  ];
  const groups = groupsOf(
    { listeners: [one, two, other, proxy], links: [], containers: [], reachable: [] },
    { routes: new Map([[proxy, [one, two]]]), logins: new Map() },
  );
  expect(groups).toMatchObject([
    { nodes: [one, two], entries: [proxy] },
    { nodes: [other], entries: [] },
  ]);
});

test('the port for the administration of a standby proxy is no node', () => {
  const [one, two] = [listener('one'), listener('two')];
  const atVirtualIp = (id: string) => ({ ...listener(id), address: 'vip', virtualIp: 'vip' });
  const [active, standby] = [atVirtualIp('lb1'), atVirtualIp('lb2')];
  const admins = ['lb1', 'lb2'].map((id) => ({ ...listener(id), port: 6032 }));
  const groups = groupsOf(
    { listeners: [one, two, active, standby, ...admins], links: [], containers: [], reachable: [] },
    { routes: new Map([[active, [one, two]]]), logins: new Map() },
  );
  expect(groups).toMatchObject([{ nodes: [one, two], entries: [active] }]);
});
