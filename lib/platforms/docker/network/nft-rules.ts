import { CLIENTS, type NetworkRule } from '../../../core/cluster/network.ts';
import { UsageError } from '../../../core/errors/errors.ts';

/**
 * The addresses of peers by name, including CLIENTS. A peer has one for each network that it is in.
 */
export type Addresses = ReadonlyMap<string, readonly string[]>;

/** The nftables table of one rule. Each rule has its own, so that removing it affects no other. */
export interface RuleTable {
  readonly family: 'netdev' | 'inet';
  readonly name: string;
}

/** The name prefix of all our tables. */
export const RULES = 'blackstart_';

/** The table of a rule of this name. */
export const tableOf = (name: string, rule: Pick<NetworkRule, 'kind'>): RuleTable => ({
  family: rule.kind === 'reset' || rule.kind === 'reset-peers' ? 'inet' : 'netdev',
  name: `${RULES}${name.replaceAll(/[^a-z0-9]/gi, '_')}`,
});

/**
 * Runs before any other hook of the device, so the machine's own rules never see dropped packets.
 */
const PRIORITY = -500;

/**
 * Loses an outgoing packet silently. A `drop` on egress is reported to the sender: TCP treats it as
 * a lack of buffers, retries twice a second and gives up after 8 s, unlike on a real broken link.
 * Forwarded to the loopback device, the packet has a foreign address and is discarded.
 */
const LOSE = 'fwd to "lo"';

/**
 * Lets RST packets pass. The reset for a service's own packet arrives at its port. Without it, the
 * service would consider the connection alive and keep resources reserved for a client that is
 * gone.
 */
const NO_RESET = 'tcp flags & rst != rst';

/**
 * The mark that wire.c sets on the frames that it sends. A frame passes the degradations of its link in the order of
 * their stages, and its mark says how far it has come. So overlapping faults add up.
 */
export const markOf = (stage: number): number => 0x7769_0000 + stage;
const LAST_STAGE = 0xffff;

/** The default network interfaces of a machine. Most machines have one. */
export const USUAL_DEVICES: readonly string[] = ['eth0'];

export interface RuleOptions {
  readonly devices?: readonly string[];
  /** The TAP devices that degrade a link, by outgoing interface. */
  readonly via?: ReadonlyMap<string, string>;
  /** Counts the degradations of a machine, from 1. */
  readonly stage?: number;
}

/** The nftables commands that apply a rule. */
export function nftCommands(
  table: RuleTable,
  rule: Exclude<NetworkRule, { kind: 'link-down' }>,
  addresses: Addresses,
  { devices = USUAL_DEVICES, via = new Map(), stage = 0 }: RuleOptions = {},
): string {
  const target = `${table.family} ${table.name}`;
  const add = (chain: string, what: string) => `add rule ${target} ${chain} ${what}`;
  const chain = (name: string, hook: string, more: string) =>
    `add chain ${target} ${name} { type filter hook ${hook} ${more} policy accept; }`;
  /** The chain and rules for one direction of one interface. */
  const at = (hook: 'ingress' | 'egress', device: string, doing: readonly string[]) => [
    chain(`${hook}_${device}`, hook, `device "${device}" priority ${PRIORITY + stage};`),
    ...doing.map((what) => add(`${hook}_${device}`, what)),
  ];
  const parts = (): readonly string[] => {
    switch (rule.kind) {
      case 'silence':
        return devices.flatMap((device) => [
          ...at('ingress', device, ['drop']),
          ...at('egress', device, ['drop']),
        ]);
      case 'drop': {
        const matches = rule.arp === 'passes' ? packetsOf : ofPeers;
        const lost = [
          ...matches(rule.to, addresses, 'daddr'),
          ...(rule.arp === 'passes' ? [] : gratuitousArp(rule.to, addresses)),
        ];
        return devices.flatMap((device) => [
          ...at(
            'ingress',
            device,
            matches(rule.from, addresses, 'saddr').map((match) => `${match} drop`),
          ),
          ...at(
            'egress',
            device,
            lost.map((match) => `${match} ${LOSE}`),
          ),
        ]);
      }
      case 'reset':
        return [
          chain('input', 'input', 'priority 0;'),
          chain('output', 'output', 'priority 0;'),
          add('input', `tcp dport ${rule.port} ${NO_RESET} reject with tcp reset`),
          add('output', `tcp sport ${rule.port} ${NO_RESET} reject with tcp reset`),
        ];
      case 'reset-peers':
        return [
          chain('input', 'input', 'priority 0;'),
          chain('output', 'output', 'priority 0;'),
          ...(['input', 'output'] as const).flatMap((hook) =>
            packetsOf(rule.peers, addresses, hook === 'input' ? 'saddr' : 'daddr').map((match) =>
              add(hook, `${match} ${NO_RESET} reject with tcp reset`),
            ),
          ),
        ];
      case 'quality':
        return devices.flatMap((device) =>
          at(
            'egress',
            device,
            packetsOf(rule.to, addresses, 'daddr').map(
              (match) =>
                `meta mark != ${markOf(stage)}-${markOf(LAST_STAGE)} ${match} fwd to "${via.get(device)}"`,
            ),
          ),
        );
    }
  };
  return [`add table ${target}`, ...parts()].join('; ');
}

type End = 'saddr' | 'daddr';

/** Matches both IP and ARP, because a peer that still answered ARP would not seem unreachable. */
function ofPeers(names: readonly string[], addresses: Addresses, end: End): readonly string[] {
  const own = versions(names, addresses).four;
  return [
    ...packetsOf(names, addresses, end),
    ...(own.length === 0 ? [] : [`arp ${end} ip ${setOf(own)}`]),
  ];
}

function packetsOf(names: readonly string[], addresses: Addresses, end: End): readonly string[] {
  const { four, six } = versions(names, addresses);
  return [
    ...(four.length === 0 ? [] : [`ip ${end} ${setOf(four)}`]),
    ...(six.length === 0 ? [] : [`ip6 ${end} ${setOf(six)}`]),
  ];
}

/**
 * Matches gratuitous ARP for a virtual IP. It is a broadcast, and would move clients to a machine
 * that they are cut off from. Receivers cannot identify its sender, so it is dropped at the source.
 * Machines on the same side therefore miss it too, and learn the address with their next ARP
 * request.
 */
function gratuitousArp(to: readonly string[], addresses: Addresses): readonly string[] {
  if (!to.includes(CLIENTS)) return [];
  const machines = [...addresses.keys()].filter((name) => name !== CLIENTS);
  const { four } = versions(machines, addresses);
  return [`ether daddr ff:ff:ff:ff:ff:ff arp saddr ip != ${setOf(four)}`];
}

const setOf = (some: readonly string[]): string => `{ ${some.join(', ')} }`;

/** The addresses of these peers, by IP version. */
function versions(
  names: readonly string[],
  addresses: Addresses,
): Readonly<Record<'four' | 'six', readonly string[]>> {
  const all = names.flatMap((name) => addressesOf(name, addresses));
  return {
    four: all.filter((address) => !address.includes(':')),
    six: all.filter((address) => address.includes(':')),
  };
}

export function addressesOf(name: string, addresses: Addresses): readonly string[] {
  const own = addresses.get(name);
  if (own !== undefined) return own;
  const known = [...addresses.keys()].filter((one) => one !== CLIENTS).join(', ');
  throw new UsageError(`expected the name of a peer, found '${name}'; there are: ${known}`, {
    hint: 'Correct it in the schedule of the scenario.',
  });
}
