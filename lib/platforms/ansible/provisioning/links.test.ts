import { expect, test } from 'vitest';
import { connectionsIn, linksBetween } from './links.ts';

const SERVER = '0000000000000000FFFF00000B00000A:0CEA 0000000000000000FFFF00000C00000A:9000';
const CLIENT = '0C00000A:9000 0B00000A:0CEA';

/** A machine with one connection. `owner` is its program, its unit, and whether another process there listens. */
function machine(connection: string, owner: string) {
  const [program, unit, listens] = owner.split(' ');
  const sockets = `0: ${connection} 01 0:0 0:0 0 0 0 70\n1: 00000000:0CEA 00000000:0000 0A 0:0 0:0 0 0 0 80`;
  const owners = [7, ...(listens ? [8] : [])].flatMap((pid) => [
    `/proc/${pid}/fd:socket:[${pid}0]`,
    `/proc/${pid}/comm:${program}`,
    `/proc/${pid}/cgroup:0::/system.slice/${unit}`,
  ]);
  return { ports: [3306], connections: connectionsIn(sockets, owners.join('\n')) };
}

test.for([
  ['mariadbd db.service', 'mariadbd db.service', [3306]],
  ['postgres standby.service listens', 'postgres primary.service', [3306]],
  ['beam.smp docker-a.scope listens', 'beam.smp docker-b.scope', [3306]],
  ['haproxy haproxy.service listens', 'mariadbd db.service', []],
  ['python3 worker.service', 'python3 web.service', []],
  ['python3 ssh.service listens', 'python3 web.service', []],
  ['ssh ssh.service listens', 'sshd ssh.service', []],
] as const)('a connection from %s to %s links the ports %j', ([client, server, ports]) => {
  const links = linksBetween([machine(SERVER, `${server} listens`), machine(CLIENT, client)]);
  expect(links.map(({ port }) => port)).toEqual(ports);
});
