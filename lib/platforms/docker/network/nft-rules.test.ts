import { expect, test } from 'vitest';
import { nftCommands, tableOf } from './nft-rules.ts';

const addresses = new Map([
  ['b', ['10.0.0.2']],
  ['c', ['10.0.0.3', '10.9.0.3', 'fd00::3']],
]);

test('outgoing packets are lost silently, because a sender that sees a drop gives up early', () => {
  const rule = { kind: 'drop', from: ['b'], to: ['b'] } as const;
  const rules = nftCommands(tableOf('cut', rule), rule, addresses)
    .split('; ')
    .filter((command) => command.startsWith('add rule'));
  expect(rules).toEqual([
    'add rule netdev blackstart_cut ingress_eth0 ip saddr { 10.0.0.2 } drop',
    'add rule netdev blackstart_cut ingress_eth0 arp saddr ip { 10.0.0.2 } drop',
    'add rule netdev blackstart_cut egress_eth0 ip daddr { 10.0.0.2 } fwd to "lo"',
    'add rule netdev blackstart_cut egress_eth0 arp daddr ip { 10.0.0.2 } fwd to "lo"',
  ]);
});

test('if ARP passes, only IP packets are lost, as at a router or a firewall', () => {
  const rule = { kind: 'drop', from: ['b'], to: ['b'], arp: 'passes' } as const;
  const commands = nftCommands(tableOf('cut', rule), rule, addresses);
  expect(commands).toContain('ip saddr { 10.0.0.2 } drop');
  expect(commands).toContain('ip daddr { 10.0.0.2 } fwd to "lo"');
  expect(commands).not.toContain('arp');
});

test('a peer in two networks, with IPv4 and IPv6, is cut off on every interface', () => {
  const rule = { kind: 'drop', from: ['c'], to: [] } as const;
  const commands = nftCommands(tableOf('cut', rule), rule, addresses, {
    devices: ['eth0', 'eth1'],
  });
  for (const device of ['eth0', 'eth1']) {
    expect(commands).toContain(`hook ingress device "${device}"`);
    for (const match of [
      'ip saddr { 10.0.0.3, 10.9.0.3 }',
      'arp saddr ip { 10.0.0.3, 10.9.0.3 }',
      'ip6 saddr { fd00::3 }',
    ]) {
      expect(commands).toContain(`ingress_${device} ${match} drop`);
    }
  }
  expect(commands).not.toContain('fwd');
});

test('traffic on a degraded link goes through the TAP device of its own interface', () => {
  const quality = { delayMs: 1, jitterMs: 0, loss: 0, duplicate: 0, reorder: 0, corrupt: 0 };
  const rule = {
    kind: 'quality',
    to: ['b'],
    quality: { ...quality, kbitPerSecond: undefined },
  } as const;
  const via = new Map([
    ['eth0', 'one'],
    ['eth1', 'two'],
  ]);
  const commands = nftCommands(tableOf('slow', rule), rule, addresses, {
    devices: ['eth0', 'eth1'],
    via,
  });
  expect(commands).toMatch(/egress_eth0 .*ip daddr \{ 10\.0\.0\.2 \} fwd to "one"/);
  expect(commands).toMatch(/egress_eth1 .*ip daddr \{ 10\.0\.0\.2 \} fwd to "two"/);
});

test('a port is reset for both IPv4 and IPv6', () => {
  const rule = { kind: 'reset', port: 80 } as const;
  const commands = nftCommands(tableOf('loud', rule), rule, addresses);
  expect(commands).toContain('add table inet blackstart_loud');
  expect(commands).not.toMatch(/ ip6? /);
});

test('the reset sent in response to a service reaches that service', () => {
  const rule = { kind: 'reset', port: 80 } as const;
  const rules = nftCommands(tableOf('loud', rule), rule, addresses).split('; ').slice(-2);
  expect(rules).toEqual([
    'add rule inet blackstart_loud input tcp dport 80 tcp flags & rst != rst reject with tcp reset',
    'add rule inet blackstart_loud output tcp sport 80 tcp flags & rst != rst reject with tcp reset',
  ]);
});
