import { expect, test } from 'vitest';
import { isInUse, isSound, serversIn } from './stats.ts';

const CSV = `# pxname,svname,qcur,status,type,
public,FRONTEND,,OPEN,0,
public,sock-1,,OPEN,3,
web,edge-1,0,UP,2,
web,edge-2,0,UP 1/3,2,
web,edge-3,0,DOWN,2,
web,BACKEND,0,UP,1,
stats,FRONTEND,,OPEN,0,
`;

test('the servers of HAProxy’s statistics, without frontends, backends and listeners', () => {
  expect(serversIn(CSV)).toEqual([
    { name: 'edge-1', status: 'UP' },
    { name: 'edge-2', status: 'UP 1/3' },
    { name: 'edge-3', status: 'DOWN' },
  ]);
});

test('a server on its way down is still in use, and sound no more', () => {
  const servers = serversIn(CSV) ?? [];
  expect(servers.map(isInUse)).toEqual([true, true, false]);
  expect(servers.map(isSound)).toEqual([true, false, false]);
});

test('a server that is not checked counts as sound, for nobody knows', () => {
  expect(isSound({ name: 'edge-1', status: 'no check' })).toBe(true);
});

test('a page that is not the statistics is not read as an empty list', () => {
  expect(serversIn('<html><body><h1>401 Unauthorized</h1>')).toBeUndefined();
});
