import type { SystemOptions } from '../options.ts';
import type { Line } from './line.ts';

/** The requests that a web site has been seen to serve. */
export interface WebLoad {
  readonly path: string;
  readonly ratePerSecond: number;
}

/** A cluster, or a single server, that `init` has found. */
export interface FoundCluster {
  readonly name: string;
  readonly protocol: SystemOptions['protocol'];
  /** Services, or single replicas. */
  readonly nodes: readonly string[];
  /** The services through which clients reach the nodes. */
  readonly proxies: readonly string[];
  /** Its settings, after `protocol` and `nodes`. */
  readonly lines: readonly Line[];
  /** Whether it has a queue, and Blackstart can see which node is its leader. */
  readonly hasLeader: boolean;
  readonly load?: WebLoad;
  /** Why it did not work when it was tried. */
  readonly problem?: string | undefined;
}

/** What `init` knows about a project, from its files or from the running containers. */
export interface Findings {
  readonly clusters: readonly FoundCluster[];
  /** Why a service that no cluster names gets no load. */
  readonly whyLeftOut: (service: string) => string;
  /** The services that end by themselves, and so need no restart policy. */
  readonly jobs: readonly string[];
  /** Further settings of the topology. */
  readonly lines: readonly Line[];
  readonly isFromFiles: boolean;
}

/** The names of systems. A built-in product's name would be refused. */
export const SYSTEM_NAMES: Readonly<Record<SystemOptions['protocol'], string>> = {
  mysql: 'db',
  amqp: 'mq',
  redis: 'kv',
  memcached: 'cache',
  http: 'web',
  client: 'store',
};

/** The values of a setting that is not just an example. */
export const valuesOf = ({ lines }: Pick<FoundCluster, 'lines'>, key: string): readonly string[] =>
  lines.flatMap((one) => (one.key === key && !one.isExample ? [one.value].flat().map(String) : []));

/** The service or the virtual IP in `through`. */
export const throughHost = (cluster: Pick<FoundCluster, 'lines'>): string | undefined =>
  valuesOf(cluster, 'through')[0]?.replace(/:\d+$/, '');
