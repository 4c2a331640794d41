import { isIPv4 } from 'node:net';
import type { FoundCluster } from './clusters.ts';
import type { Recognised } from './recognise.ts';

export interface ScenarioOptions {
  readonly all: readonly Recognised[];
  /** A target for each container of these services, as YAML. */
  readonly targetsOf: (services: readonly string[]) => readonly string[];
}

/** The scenarios that `init` writes, as lines of YAML. */
export const scenarioLines = (
  clusters: readonly FoundCluster[],
  options: ScenarioOptions,
): readonly string[] => [
  ...clusters.flatMap((one) => [
    ...failoverLines(one),
    ...proxyLines(one, options),
    ...sentinelLines(one, options),
  ]),
  ...blackoutLines(clusters),
];

const WORKLOADS: Readonly<Record<FoundCluster['protocol'], string>> = {
  ...{ mysql: 'set', redis: 'set', client: 'set' },
  ...{ amqp: 'queue', memcached: 'cache', http: 'requests' },
};

const keepsData = ({ protocol }: FoundCluster): boolean =>
  protocol !== 'memcached' && protocol !== 'http';

const workloadLine = ({ name, protocol }: FoundCluster): string =>
  `    - ${WORKLOADS[protocol]}: { on: ${name}, name: ${name}, ratePerSecond: 50, clients: 3 }`;

/** Each fault outlasts the limit unless clients are served, so a cluster that only waits for its node fails. */
function failoverLines(cluster: FoundCluster): readonly string[] {
  const { name, protocol, hasPrimary } = cluster;
  const serving = `{ role: serving, of: ${name} }`;
  // The leader of a queue carries all messages, whichever nodes the clients are connected to.
  const hasLeader = protocol === 'amqp' && hasPrimary;
  const busiest = hasLeader ? `{ role: primary, of: ${name} }` : serving;
  return scenario(cluster, {
    name: `${name}-failover`,
    title: `The node that serves ${name} is killed, is partitioned, and loses power`,
    faults: [
      `{ kill: { downFor: 60s } }, until: served, target: ${serving}`,
      `{ partition: { lasts: 60s } }, until: served, target: ${busiest}`,
      `{ power-cycle: { offFor: 60s } }, until: served, target: ${busiest}`,
      ...(isIPv4(throughHost(cluster) ?? '')
        ? [
            '{ power-cycle: { offFor: 60s } }, until: served, target: { role: serving, of: project }',
          ]
        : []),
    ],
  });
}

function proxyLines(cluster: FoundCluster, { all, targetsOf }: ScenarioOptions): readonly string[] {
  const host = throughHost(cluster);
  if (host === undefined) return [];
  const proxies = isIPv4(host)
    ? all.filter(({ kind }) => kind === 'proxy').map(({ name }) => name)
    : [host];
  const targets = targetsOf(proxies);
  const isAlone = targets.length === 1;
  const fault = isAlone ? '{ kill: { downFor: 3s } }' : '{ kill: { downFor: 22s } }, until: served';
  return scenario(cluster, {
    name: `${cluster.name}-proxy`,
    title: isAlone
      ? `The only proxy of ${cluster.name} is killed, and clients wait until it is back`
      : `Each proxy of ${cluster.name} is killed alone`,
    faults: targets.map((target) => `${fault}, target: ${target}`),
  });
}

/** Clients should not notice. If they wait for the Sentinel, the RTO is a lower bound, and no pass. */
const sentinelLines = (cluster: FoundCluster, { targetsOf }: ScenarioOptions): readonly string[] =>
  scenario(cluster, {
    name: `${cluster.name}-sentinel`,
    title: `Each Sentinel of ${cluster.name} is killed alone`,
    faults: targetsOf(valuesOf(cluster, 'sentinels')).map(
      (target) => `{ kill: { downFor: 5s } }, target: ${target}`,
    ),
  });

const throughHost = (cluster: FoundCluster): string | undefined =>
  valuesOf(cluster, 'through')[0]?.replace(/:\d+$/, '');

const valuesOf = ({ lines }: FoundCluster, key: string): readonly string[] =>
  lines.flatMap((one) => (one.key === key && !one.isExample ? [one.value].flat().map(String) : []));

interface Faults {
  readonly name: string;
  readonly title: string;
  /** Each is the rest of a schedule entry, from the value of `fault`. */
  readonly faults: readonly string[];
}

/** Empty without faults. */
function scenario(cluster: FoundCluster, { name, title, faults }: Faults): readonly string[] {
  if (faults.length === 0) return [];
  return [
    `- name: ${name}`,
    `  title: ${title}`,
    '  workloads:',
    workloadLine(cluster),
    '  schedule:',
    ...faults.map(
      (one, index) => `    - { at: ${index === 0 ? '1s' : 'after recovery'}, fault: ${one} }`,
    ),
    '  expect:',
    '    - { measure: rto.all, atMost: 20s }   # your limit for downtime',
    ...(keepsData(cluster) ? ['    - nothing-lost'] : []),
    '',
  ];
}

function blackoutLines(clusters: readonly FoundCluster[]): readonly string[] {
  const stores = clusters.filter(keepsData);
  return [
    '- name: blackout',
    '  title: All machines lose power at once',
    '  workloads:',
    ...(stores.length > 0 ? stores : clusters).map(workloadLine),
    '  schedule:',
    '    - { at: 3s, fault: { power-cycle: { offFor: 3s } }, target: all }',
    `  expect: [${stores.length > 0 ? 'nothing-lost' : '{ measure: rto.all, atMost: 60s }'}]   # a service that stays down fails every scenario`,
  ];
}
