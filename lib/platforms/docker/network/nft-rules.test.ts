import { expect, test } from 'vitest';
import { bridgeWiring } from './bridge-wiring.ts';
import { type FilterRule, nftCommands, tableOf } from './nft-rules.ts';

const addresses = new Map([
  ['a', ['10.0.0.4']],
  ['b', ['10.0.0.2']],
  ['c', ['10.0.0.3', '10.9.0.3', 'fd00::3']],
  ['clients', ['10.0.0.1']],
]);

/** The rules of machine a, each after its hook and device. */
function rulesOf(rule: FilterRule, devices = ['eth0']): readonly string[] {
  const wiring = bridgeWiring({
    addresses,
    floods: true,
    macsOf: (peer) => [`mac-${peer}`],
    links: () => devices.map((device) => ({ device, mac: 'mac-a' })),
  });
  const via = new Map(devices.map((device) => [device, `tap-${device}`]));
  const commands = nftCommands(tableOf('one', rule), rule, {
    machine: 'a',
    addresses,
    wiring,
    devices,
    via,
  });
  return commands.split('add chain').flatMap((chain) => {
    const place = /hook (.*) priority/.exec(chain)?.[1]?.replaceAll(/device |"/g, '');
    return [...chain.matchAll(/add rule \S+ \S+ \S+ ([^;]+)/g)].map(
      ([, one]) => `${place}: ${one}`,
    );
  });
}

test('outgoing packets are lost silently, because a sender that sees a drop gives up early', () => {
  const rules = rulesOf({ kind: 'drop', from: ['b'], to: ['b'] });
  expect(rules).toContain('egress eth0: ether daddr { mac-b } fwd to "lo"');
  expect(rules).toContain('egress eth0: arp daddr ip { 10.0.0.2 } fwd to "lo"');
  expect(rules.join('\n')).not.toMatch(/^egress.*drop|arp accept/m);
});

test('if ARP passes, it is accepted before anything is lost, as at a router or a firewall', () => {
  const rules = rulesOf({ kind: 'drop', from: ['b'], to: ['clients'], arp: 'passes' });
  for (const hook of ['ingress', 'egress'])
    expect(rules.find((one) => one.startsWith(hook) && /arp|drop|fwd/.test(one))).toBe(
      `${hook} eth0: meta protocol arp accept`,
    );
});

test('a peer in two networks is cut off on every interface, and only in the given direction', () => {
  const rules = rulesOf({ kind: 'drop', from: ['c'], to: [] }, ['eth0', 'eth1']);
  for (const device of ['eth0', 'eth1'])
    for (const match of [
      'ether saddr { mac-c }',
      'ip saddr { 10.0.0.3, 10.9.0.3 }',
      'ip6 saddr { fd00::3 }',
    ])
      expect(rules).toContain(`ingress ${device}: ${match} drop`);
  expect(rules.join()).not.toContain('fwd');
});

test('the bridge learns no virtual MAC address from a machine that is cut off from the clients', () => {
  expect(rulesOf({ kind: 'drop', from: [], to: ['b'] }).join()).toContain('dup to');
  expect(rulesOf({ kind: 'drop', from: [], to: ['clients'] }).join()).not.toContain('dup to');
});

test('traffic on a degraded link goes through the TAP device of its own interface', () => {
  const quality = {
    delayMs: 1,
    jitterMs: 0,
    loss: 0,
    duplicate: 0,
    reorder: 0,
    corrupt: 0,
    kbitPerSecond: undefined,
  };
  const rules = rulesOf({ kind: 'quality', to: ['b', 'c'], quality }, ['eth0', 'eth1']);
  for (const device of ['eth0', 'eth1']) {
    expect(rules).toContain(`egress ${device}: ether daddr { mac-clients } accept`);
    expect(rules).toContain(`egress ${device}: fwd to "tap-${device}"`);
  }
});

test('the reset sent in response to a service reaches that service', () => {
  const rules = rulesOf({ kind: 'reset', port: 80 });
  expect(rules).toContain('input: tcp dport 80 tcp flags & rst != rst reject with tcp reset');
  expect(rules).toContain('output: tcp sport 80 tcp flags & rst != rst reject with tcp reset');
});

test('the connections of clients and of other machines are spared when those of peers are reset', () => {
  const rules = rulesOf({ kind: 'reset-peers', peers: ['c'] });
  for (const hook of ['prerouting', 'output', 'forward'])
    expect(rules.find((one) => one.startsWith(hook))).toContain(
      '{ 10.0.0.4, 10.0.0.2, 10.0.0.1 } accept',
    );
});
