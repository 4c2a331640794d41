import { fixtureFolder } from '../../../core/package-folder.ts';
import type { Host } from '../../../model/cluster/machine.ts';
import { printVersions, type Versions } from '../../../model/cluster/versions.ts';
import type { MachinePlan, ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { settingsOf } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import type { ProtocolSystem } from '../../../protocols/members.ts';
import { SQL_PORT } from '../../../protocols/mysql/connection.ts';
import { throughProtocol } from '../clients/protocol.ts';
import { sqlProtocol } from '../clients/sql.ts';
import { formMariadb, formReplication, stopMariadb } from './form.ts';
import {
  BINLOG_SERVER,
  isServer,
  MANAGER,
  MARIADB,
  STATUS_PORT,
  serversOf,
  virtualIpOf,
} from './names.ts';
import { type Deployment, deploymentOf, type MariadbOptions, mariadbOptions } from './options.ts';
import { MARIADB_STATES, mariadbRedundancy, watchMariadb } from './watch.ts';

const versions: Versions = {
  program: 'MariaDB',
  image: MARIADB,
  known: ['10.11'],
  ask: printVersions({ MariaDB: 'mariadbd --version' }),
};

/** MariaDB with asynchronous or semi-synchronous replication, and optionally a failover manager. */
export const mariadb = versionedRecipe(versions, {
  word: MARIADB,
  options: mariadbOptions,
  make: replicated,
});

function replicated(options: MariadbOptions): Topology {
  const deployment = deploymentOf(options);
  // The protocol does not know the failover managers, or that semi-synchronous replication has fallen back.
  const status = {
    watch: watchMariadb,
    states: MARIADB_STATES,
    redundancy: mariadbRedundancy(deployment),
  };
  return {
    name: MARIADB,
    settings: settingsOf(deployment),
    machines: machinesOf(deployment),
    // sshd sees the server's logs only if they are on a disk.
    ...(deployment.failover === 'mha' && { needs: ['disks'] }),
    systems: [
      {
        ...throughProtocol(
          (machines) => ({ ...protocolOf(deployment, machines), ...status }),
          isServer,
        ),
        name: MARIADB,
        form: (machines, how) => formMariadb({ ...how, deployment, machines }),
        repair: async (machines, how) =>
          (await formReplication({ ...how, deployment, machines })).actions,
        stop: stopMariadb,
        parts: { nodes: [MARIADB] },
        preloadMiB: options.preloadMiB ?? 0,
      },
    ],
  };
}

/** The protocol `mysql`. Clients use the virtual IP. Without one, they try each server until one accepts writes. */
const protocolOf = ({ failover }: Deployment, machines: readonly Host[]): ProtocolSystem =>
  sqlProtocol(MARIADB, {
    nodes: serversOf(machines),
    entries: failover === 'none' ? [] : [virtualIpOf(machines)],
  });

const FAILOVER_FILES = 'mariadb-failover';
const SSH_PORT = 22;
const MOVES_VIP = ['NET_ADMIN', 'NET_RAW'];

function machinesOf(deployment: Deployment): readonly MachinePlan[] {
  const { nodes, failover, binlogServer } = deployment;
  const helper = helperPlan(deployment);
  const beside = {
    none: [],
    // MHA reads the binary log of a dead primary, and the relay logs of replicas, over SSH.
    mha: [helper('sshd', { port: SSH_PORT, seesDataOf: MARIADB, capabilities: MOVES_VIP })],
    keepalived: [helper('keepalived', { capabilities: MOVES_VIP, config: filesOf(deployment) })],
  }[failover];
  const manager = helper('mha', { config: filesOf(deployment), memoryMiB: 64 });
  const copier = helper(BINLOG_SERVER, { data: ['/var/lib/binlog'] });
  return [
    ...Array.from({ length: nodes }, (_, index) => ({
      name: `${MARIADB}-${index + 1}`,
      services: [serverPlan(deployment, index + 1), ...beside],
    })),
    ...(failover === 'mha' ? [{ name: MANAGER, services: [manager] }] : []),
    ...(binlogServer === true ? [{ name: BINLOG_SERVER, services: [copier] }] : []),
  ];
}

const helperPlan =
  (deployment: Deployment) =>
  (name: string, more: Partial<ServicePlan>): ServicePlan => ({
    name,
    system: MARIADB,
    image: MARIADB,
    port: STATUS_PORT,
    data: [],
    memoryMiB: 16,
    environment: (self, all) => environmentOf(deployment, self, all),
    arguments: () => [name],
    ...more,
  });

const filesOf = ({ failoverConfig }: Deployment) => ({
  folder: fixtureFolder(FAILOVER_FILES),
  overlays: failoverConfig === undefined ? [] : [failoverConfig],
  target: '/etc/failover',
  of: FAILOVER_FILES,
  reads: { paths: /^(keepalived|mha)\.conf$/, inWords: 'keepalived.conf and mha.conf' },
});

/** The variables of the scripts in images/mariadb/bin. */
function environmentOf(
  { mode, failover, secondCheck = true }: Deployment,
  self: Host,
  all: readonly Host[],
): Readonly<Record<string, string>> {
  const servers = serversOf(all);
  return {
    ADDRESS: self.address,
    SERVERS: servers.map(({ address }) => address).join(' '),
    VIP: virtualIpOf(all).address,
    PRIORITY: self.name === servers[0]?.name ? '200' : '100',
    SECOND_CHECK: secondCheck ? 'yes' : 'no',
    USE_GTID: failover === 'mha' ? 'no' : 'slave_pos',
    KEEP_SOURCE: mode === 'primary-primary' ? 'yes' : 'no',
  };
}

function serverPlan(deployment: Deployment, number: number): ServicePlan {
  const { config = fixtureFolder(MARIADB), overlays = [], failover, mode } = deployment;
  // With automatic failover, a server that restarts may no longer be the primary.
  const startsWritable = failover === 'none' && (number === 1 || mode === 'primary-primary');
  return helperPlan(deployment)(MARIADB, {
    port: SQL_PORT,
    config: {
      folder: config,
      overlays,
      target: '/etc/mysql/conf.d',
      reads: { paths: /^[^/]+\.cnf$/, inWords: '*.cnf' },
      parsedLike: 'galera',
    },
    data: ['/var/lib/mysql'],
    arguments: ({ name }) => [
      MARIADB,
      '--bind-address=0.0.0.0',
      `--port=${SQL_PORT}`,
      '--skip-name-resolve',
      '--skip-log-error',
      '--datadir=/var/lib/mysql',
      '--log-bin=binlog',
      '--relay-log=relay',
      `--server-id=${number}`,
      `--gtid-domain-id=${number}`,
      `--report-host=${name}`,
      `--read-only=${startsWritable ? 'OFF' : 'ON'}`,
      ...semiSyncArguments(deployment),
    ],
    memoryMiB: 200,
  });
}

function semiSyncArguments({ replication, waitPoint, fallbackAfter }: Deployment): string[] {
  if (replication === undefined) return [];
  const isOn = replication === 'semi-sync' ? 'ON' : 'OFF';
  return Object.entries({
    'master-enabled': isOn,
    'slave-enabled': isOn,
    'master-timeout': fallbackAfter,
    'master-wait-point': waitPoint?.replace('-', '_'),
  }).flatMap(([name, value]) => (value === undefined ? [] : `--rpl-semi-sync-${name}=${value}`));
}
