import { shortList } from '../../../core/text/wording.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { pollsOf, upTo } from '../../../history/polls.ts';
import { ATTACHED_SYSTEM as OTHERS } from '../../../model/cluster/attached-project.ts';
import {
  type Aim,
  affects,
  aimsIn,
  describeIdle,
  type HeldFault,
  heldFaults,
  presentAt,
} from '../../verdict/fault-reach.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';

/**
 * The obligation that the faults hit the nodes that carry the load. A miss is not the cluster's
 * failure, so the finding is 0 or unknown. There is a finding only if a fault tests a system's failover.
 */
export const missedLoad: Measure = {
  name: 'missed-load',
  unit: 'count',
  kind: 'timing',
  stalls: 'none',
  obligation: 'shown',
  meaning:
    '0 if the faults hit the nodes that carried the load, and every shard; otherwise unknown',
  of: (history) => {
    const aims = Map.groupBy(
      aimsIn(history).filter(isFailoverTest(history)),
      ({ system }) => system,
    );
    const untried = untriedOwnersIn(history);
    return [...new Set([...aims.keys(), ...untried.keys()])].map((system): Finding => {
      const own = aims.get(system) ?? [];
      const [idle] = own.some(({ carriedLoad }) => carriedLoad) ? [] : own;
      const reason = untried.get(system) ?? (idle && describeIdle(idle));
      const base = { subject: { system }, evidence: [], note: '' };
      return reason === undefined
        ? { ...base, status: 'known', value: 0, resolution: 0 }
        : { ...base, status: 'unknown', reason };
    });
  },
};

/**
 * Whether a fault is meant to test a failover. A fault on idle nodes is not, if it targets replicas
 * on purpose, hits a proxy, or hits nodes that carry the load of another system.
 */
const isFailoverTest =
  ({ header }: History) =>
  ({ fault, carriedLoad }: Aim): boolean => {
    const { isForReplicas, machines, services, serving = {} } = fault.injection;
    const isHit = (system: string, machine: string): boolean =>
      machines.includes(machine) &&
      (services === undefined ||
        services.some((path) => header.topology.services?.[system]?.includes(path)));
    const hasOtherAim =
      isForReplicas === true ||
      header.workloads.some(({ proxies = [] }) => proxies.some((one) => affects(fault, one))) ||
      Object.entries(serving).some(([system, busy]) => busy.some((one) => isHit(system, one)));
    return carriedLoad || !hasOtherAim;
  };

/** Something that only one machine serves just before a fault, such as a shard or a virtual IP. */
interface Part {
  /** It stays the same when another machine takes the part over. */
  readonly name: string;
  readonly isHit: boolean;
}

/**
 * One sentence for each system in which the faults hit the owners of some parts, but
 * never the owners of others. The failover of one shard proves nothing about another shard.
 */
export function untriedOwnersIn(history: History): ReadonlyMap<string, string> {
  const own = history.header.workloads.filter(
    ({ nodes, nodesAreAlike }) => nodes && !nodesAreAlike,
  );
  if (own.length === 0) return new Map();
  const faults = heldFaults(history);
  return new Map([
    ...[...new Map(own.map((one) => [one.system, one]))].flatMap(([system, workload]) =>
      gapIn(
        system,
        faults.map((fault) => partsOf(workload, fault, history)),
      ),
    ),
    ...gapIn(OTHERS, virtualIps(faults)),
  ]);
}

function gapIn(
  system: string,
  byFault: readonly (readonly Part[])[],
): readonly (readonly [string, string])[] {
  const whole = system === OTHERS ? 'the virtual IPs' : system;
  const parts = byFault.flat();
  const tried = new Set(parts.filter(({ isHit }) => isHit).map(({ name }) => name));
  const left = new Set(parts.map(({ name }) => name).filter((name) => !tried.has(name)));
  if (tried.size === 0 || left.size === 0) return [];
  return [
    [
      system,
      `only a part of ${whole} was tried: no fault hit the owner of ${shortList([...left])}`,
    ],
  ];
}

function partsOf(
  { system, vocabulary: dataModel, nodes: planned = [] }: WorkloadFacts,
  fault: HeldFault,
  { events }: History,
): readonly Part[] {
  const nodes = presentAt(fault, planned);
  // A fault on all nodes leaves none to fail over to.
  if (nodes.every((node) => affects(fault, node))) return [];
  return nodes.flatMap((node) => {
    const [machine = ''] = node.split('/');
    const poll = upTo(pollsOf(events, system, machine), fault.injection.t).at(-1);
    // The clients of a cache give each key to one server.
    const names = dataModel === 'cache' ? [`the keys on ${machine}`] : (poll?.holds ?? []);
    return names.map((name) => ({ name, isHit: affects(fault, node) }));
  });
}

/**
 * The virtual IPs as parts. Only the traffic shows which machines own them, so each is named after
 * its owner before the first fault.
 */
function virtualIps(faults: readonly HeldFault[]): readonly (readonly Part[])[] {
  const owners = faults[0]?.injection.serving?.[OTHERS] ?? [];
  return faults.map(({ injection: { machines } }) =>
    owners.map((machine) => ({
      name: `the address on ${machine}`,
      isHit: machines.includes(machine),
    })),
  );
}
