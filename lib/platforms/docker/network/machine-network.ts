import {
  type LinkQuality,
  longestDelayOf,
  type MachineInterfaces,
  type MachineNetwork,
  type NetworkRule,
} from '../../../core/cluster/network.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { type Agent, runOrThrow } from '../machines/agent.ts';
import { linkControl } from './link-control.ts';
import {
  type Addresses,
  addressesOf,
  markOf,
  nftCommands,
  type RuleTable,
  tableOf,
  USUAL_DEVICES,
} from './nft-rules.ts';

/** Links are degraded by images/machine/wire.c, on a TAP device. */
export type LinkDegrader = 'wire' | 'none';

export interface MachineNetworkOptions {
  readonly agent: Agent;
  readonly machine: string;
  readonly addresses: Addresses;
  readonly degrader: LinkDegrader;
  /** The machine's network interfaces. */
  readonly devices?: readonly string[];
  /** The start of the names of its TAP devices. Machines in one namespace need different ones. */
  readonly tapPrefix?: string;
}

/** Controls a machine's network through its agent. Each rule has its own nftables table. */
export function machineNetwork(options: MachineNetworkOptions): MachineNetwork & MachineInterfaces {
  const {
    agent,
    machine,
    addresses,
    degrader,
    devices = USUAL_DEVICES,
    tapPrefix = 'bslink',
  } = options;
  const imposed = new Map<string, { readonly table: RuleTable; readonly rule: NetworkRule }>();
  let links = 0;
  let degradations = 0;
  const interfaces = linkControl(agent, devices);
  const withPeers = (peers: readonly string[]): readonly string[] => [
    '(',
    ...peers
      .flatMap((peer) => addressesOf(peer, addresses))
      .flatMap((address) => ['or', 'dst', address])
      .slice(1),
    ')',
  ];
  return {
    impose: async (name, rule, { notBefore } = {}) => {
      const table = tableOf(name, rule);
      imposed.set(name, { table, rule });
      if (rule.kind === 'link-down') return interfaces.down(name);
      if (rule.kind !== 'quality') {
        const commands = nftCommands(table, rule, addresses, { devices });
        const instant = await agent.nft(commands, { notBefore });
        // The rule alone would spare a connection that is idle meanwhile.
        if (rule.kind === 'reset-peers')
          await runOrThrow(agent, [
            'ss',
            '--kill',
            '--tcp',
            'state',
            'connected',
            ...withPeers(rule.peers),
          ]);
        return instant;
      }
      if (degrader === 'none') throw cannotDegrade(machine);
      const via = new Map<string, string>();
      degradations += 1;
      const stage = degradations;
      for (const device of devices) {
        links += 1;
        const tap = `${tapPrefix}${links}`;
        const args = ['wire', '--out', device, '--tap', tap, '--mark', String(markOf(stage))];
        await agent.spawn(wireName(name, device), [...args, ...wireArguments(rule.quality)]);
        via.set(device, tap);
      }
      return agent.nft(nftCommands(table, rule, addresses, { devices, via, stage }), { notBefore });
    },
    lift: async (name) => {
      const found = imposed.get(name);
      if (found === undefined) return agent.nft('list tables');
      const { table, rule } = found;
      if (rule.kind === 'link-down') {
        imposed.delete(name);
        return interfaces.up(name);
      }
      // Add it first, so that the delete succeeds even if the fault never created it.
      const lifted = await agent.nft(
        `add table ${table.family} ${table.name}; delete table ${table.family} ${table.name}`,
      );
      if (rule.kind === 'quality') {
        for (const device of devices) await agent.end(wireName(name, device));
      }
      imposed.delete(name);
      return lifted;
    },
    hasRule: async (name) => {
      const tables = await runOrThrow(agent, ['nft', 'list', 'tables']);
      return tables.split(/\s+/).includes(tableOf(name, { kind: 'reset' }).name);
    },
    connectionsWith: async (peers) => {
      const table = await runOrThrow(agent, [
        'ss',
        '-Htn',
        'state',
        'established',
        ...withPeers(peers),
      ]);
      return [...table.matchAll(/^\d+\s+\d+\s+(\S+)\s+(\S+)/gm)].map(
        ([, local, remote]) => `${local} ${remote}`,
      );
    },
    isLinkUp: interfaces.isUp,
    longestDelayMs: () => longestDelayOf(imposed.values().map(({ rule }) => rule)),
  };
}

const wireName = (rule: string, device: string): string => `${rule}_${device}`;

const cannotDegrade = (machine: string): HarnessError =>
  new HarnessError('CAPABILITY', `the links of ${machine} can't be degraded on this kernel`, {
    hint: 'Run `blackstart doctor`: it names what the kernel lacks.',
  });

/** The options of wire.c. */
function wireArguments(quality: LinkQuality): readonly string[] {
  const { delayMs, jitterMs, loss, duplicate, reorder, corrupt, kbitPerSecond } = quality;
  const args = [
    ['--delay-us', Math.round(delayMs * 1_000)],
    ['--jitter-us', Math.round(jitterMs * 1_000)],
    ['--loss', loss],
    ['--duplicate', duplicate],
    ['--reorder', reorder],
    ['--corrupt', corrupt],
    ['--rate-kbit', kbitPerSecond ?? 0],
  ] as const;
  return args.flatMap(([option, value]) => (value === 0 ? [] : [option, String(value)]));
}
