import { listFolder } from '../../configuration/text/list-folder.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { ServicePlan } from '../../core/model/topology.ts';
import { readServerLines } from './config/parse.ts';
import { GALERA, SQL_PORT } from './constants.ts';

export interface MariadbPlanOptions {
  /** Folder with the user's *.cnf files. */
  readonly config: string;
  /** Folders whose files are added on top of `config`. */
  readonly overlays?: readonly string[];
  /** The number of this node, from 1. */
  readonly number: number;
  /** The number of nodes in the cluster. */
  readonly nodes: number;
}

/**
 * The container of a MariaDB node. It uses the user's files unchanged. Blackstart passes its own
 * settings on the command line.
 */
export function mariadbPlan({
  config,
  overlays = [],
  number,
  nodes,
}: MariadbPlanOptions): ServicePlan {
  assertConfiguration(config);
  return {
    name: 'mariadb',
    system: GALERA,
    image: 'galera',
    port: SQL_PORT,
    environment: () => ({ GALERA_NODE: `${number}`, GALERA_NODES: `${nodes}` }),
    config: { folder: config, overlays, target: '/etc/mysql/conf.d', parse: readServerLines },
    data: ['/var/lib/mysql'],
    arguments: (self, all) => [
      // Listen only on this address: a proxy on the same machine may use the same port on a virtual
      // IP.
      `--bind-address=${self.address}`,
      // There is no reverse DNS here, and each login would wait for a lookup.
      '--skip-name-resolve',
      `--wsrep-node-name=${self.name}`,
      `--wsrep-node-address=${self.address}`,
      `--wsrep-node-incoming-address=${self.address}:${SQL_PORT}`,
      `--wsrep-cluster-address=gcomm://${all.map(({ address }) => address).join(',')}`,
    ],
    memoryMiB: 250,
  };
}

function assertConfiguration(folder: string): void {
  const found = namesIn(folder);
  if (found.some((name) => name.endsWith('.cnf'))) return;
  throw new UsageError(
    `galera config: expected a folder with *.cnf files, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/galera is an example.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder(
    'galera',
    folder,
    () => `expected a folder with *.cnf files, but ${folder} is not a readable folder`,
  );
