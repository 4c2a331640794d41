import { z } from 'zod';
import { type Host, type Machine, machineNamed } from '../../../core/cluster/machine.ts';
import { plainSystem, type Status } from '../../../core/model/plain-system.ts';
import type { System } from '../../../core/model/system.ts';
import type { ServicePlan, Topology } from '../../../core/model/topology.ts';
import { withEnvironment } from '../../../core/model/with-environment.ts';
import { CEPH, CLIENT_MACHINE, hasMonitor, MON_PORT } from '../constants.ts';
import { nodePlan } from '../plan.ts';
import { askCinder, askGlance } from './apis.ts';
import { cinderBackups } from './backups.ts';
import { API_MACHINE, BACKUP_ROOT, CEPH_OPENSTACK, CINDER, PORTS } from './names.ts';
import { createPools, keyring, type PoolOptions } from './pools.ts';

/** The system and the machine of the database and the broker. It starts at the same time as Ceph. */
const INFRASTRUCTURE = 'infrastructure';

const APIS = { 'glance-api': PORTS.glance, 'cinder-api': PORTS.cinder };
const DAEMONS = {
  'cinder-scheduler': 7_204,
  'cinder-volume': 7_205,
  'cinder-backup': 7_208,
  hypervisor: PORTS.hypervisor,
};

export interface OpenstackOptions extends Omit<PoolOptions, 'backupOsds'> {
  readonly hosts: number;
  /** Folder with the operator's ceph.conf, which the clients read too. */
  readonly config: string;
}

/** Adds a host for backups to a Ceph cluster, and machines with Glance and Cinder. */
export function withOpenstack(cluster: Topology, options: OpenstackOptions): Topology {
  const { hosts, config } = options;
  const backupHost = {
    name: `${CEPH}-${hosts + 1}`,
    services: nodePlan({ config, number: hosts + 1, osds: 1 }).map((osd) =>
      withEnvironment(osd, { CEPH_ROOT: BACKUP_ROOT }),
    ),
  };
  const infrastructure = [
    { ...servicePlan('mariadb', 3_306, config), system: INFRASTRUCTURE, data: ['/var/lib/mysql'] },
    {
      ...servicePlan('rabbitmq', 5_672, config),
      system: INFRASTRUCTURE,
      image: 'rabbitmq',
      arguments: () => [],
    },
  ];
  const services = Object.entries({ ...APIS, ...DAEMONS }).map(([name, port]) =>
    servicePlan(name, port, config),
  );
  return {
    ...cluster,
    name: CEPH_OPENSTACK,
    settings: { ...cluster.settings, openstack: true },
    machines: [
      ...cluster.machines.toSpliced(hosts, 0, backupHost),
      { name: API_MACHINE, services },
      { name: INFRASTRUCTURE, services: infrastructure },
    ],
    systems: [
      ...cluster.systems.map((system) => withPools(system, { ...options, backupOsds: 1 })),
      plainSystem({
        name: INFRASTRUCTURE,
        after: [],
        withinMs: 120_000,
        minPollIntervalMs: 2_000,
        startOrder: [['mariadb', 'rabbitmq']],
        dataModels: {},
      }),
      plainSystem({
        name: CINDER,
        withinMs: 120_000,
        minPollIntervalMs: 4_000,
        startOrder: [Object.keys({ ...APIS, ...DAEMONS })],
        statusOf: (machine) => () => statusOf(machine),
        dataModels: { orders: cinderBackups() },
      }),
    ],
  };
}

const withPools = (system: System, pools: PoolOptions): System => ({
  ...system,
  form: async (machines, how) => {
    await system.form(machines, how);
    how.progress('creating the pools of OpenStack');
    await createPools(machineNamed(machines, CLIENT_MACHINE), pools);
  },
});

const monitorsOf = (all: readonly Host[]): string =>
  all
    .filter(({ name }) => hasMonitor(name))
    .map(({ address }) => `v2:${address}:${MON_PORT}`)
    .join(',');

const servicePlan = (name: string, port: number, folder: string): ServicePlan => ({
  name,
  port,
  system: CINDER,
  image: 'standalone-openstack',
  memoryMiB: 170,
  environment: (_, all) => ({ PORT: `${port}`, CEPH_MONS: monitorsOf(all), KEYS: keyring }),
  config: { folder, target: '/etc/ceph-cluster', of: CEPH },
  data: [],
  arguments: () => [name],
});

const POLL_WITHIN_MS = 5_000;
const poolsSchema = z.object({ pools: z.array(z.unknown()) });
const servicesSchema = z.object({
  services: z.array(z.object({ binary: z.string(), state: z.string() })),
});

async function statusOf(machine: Machine): Promise<Status> {
  await askGlance(machine, { path: '/versions' }, z.unknown(), POLL_WITHIN_MS);
  const { services } = await askCinder(
    machine,
    { path: '/os-services' },
    servicesSchema,
    POLL_WITHIN_MS,
  );
  const up = services.filter(({ state }) => state === 'up').map(({ binary }) => binary);
  const down = Object.keys(DAEMONS).filter((name) => name.startsWith(CINDER) && !up.includes(name));
  if (down.length > 0) return { problem: `Cinder does not list ${down.join(', ')} as up` };
  const request = { path: '/scheduler-stats/get_pools' };
  const { pools } = await askCinder(machine, request, poolsSchema, POLL_WITHIN_MS);
  return pools.length > 0 ? {} : { problem: 'the scheduler knows no back end' };
}
