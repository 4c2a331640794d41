import { monotonicClock } from '../../../core/async/clock.ts';
import type { ReceivedBytes, TrafficFilter } from '../../../core/cluster/machine.ts';
import type { Agent } from '../machines/agent.ts';

export interface CountOptions extends Omit<TrafficFilter, 'notFrom'> {
  /** The addresses that the namespace was given. */
  readonly own: readonly string[];
  /** The addresses from which the harness connects. */
  readonly gateways: readonly string[];
  /** Senders that are not counted. */
  readonly ignored: readonly string[];
}

let tables = 0;

/**
 * Counts the bytes that arrive at the TCP servers of a network namespace. What the harness sends to its
 * own addresses is left out, because those are status checks.
 */
export async function countReceived(
  agent: Agent,
  { port, forMs, own, gateways, ignored }: CountOptions,
): Promise<ReceivedBytes> {
  const ports = port === undefined ? await listeningPorts(agent) : [port];
  if (ports.length === 0 || own.length === 0) return { own: 0, virtual: 0, loopback: 0 };
  tables += 1;
  const table = `inet blackstart_count_${tables}`;
  const set = (all: readonly (string | number)[]) => `{ ${[...new Set(all)].join(', ')} }`;
  const rules = [
    `tcp dport != ${set(ports)} return`,
    ...(ignored.length === 0 ? [] : [`ip saddr ${set(ignored)} return`]),
    'ip daddr 127.0.0.0/8 counter return',
    'ip6 daddr ::1 counter return',
    `ip saddr ${set(gateways)} ip daddr ${set(own)} return`,
    `ip protocol tcp ip daddr ${set(own)} counter return`,
    'ip protocol tcp counter',
  ];
  await agent.nft(
    [
      `add table ${table}`,
      `add chain ${table} input { type filter hook input priority 10; }`,
      ...rules.map((rule) => `add rule ${table} input ${rule}`),
    ].join('; '),
  );
  await monotonicClock.sleep(forMs);
  const { output } = await agent.exec(['nft', 'list', 'table', ...table.split(' ')]);
  // A service that flushes its firewall rules has removed the table.
  await agent.nft(`add table ${table}; delete table ${table}`);
  const [overIpv4 = 0, overIpv6 = 0, toOwn = 0, virtual = 0] = [
    ...output.matchAll(/ bytes (\d+)/g),
  ].map(([, bytes]) => Number(bytes));
  return { own: toOwn, virtual, loopback: overIpv4 + overIpv6 };
}

async function listeningPorts(agent: Agent): Promise<readonly number[]> {
  const { output } = await agent.exec(['ss', '-Hltn']);
  return [...output.matchAll(/^LISTEN\s+\d+\s+\d+\s+\S+:(\d+)/gm)].map(([, port]) => Number(port));
}
