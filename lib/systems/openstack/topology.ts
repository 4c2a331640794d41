import { relative } from 'node:path';
import type { ServicePlan, Topology } from '../../core/model/topology.ts';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { filesOfDaemon } from './config-files.ts';
import {
  COMPUTES,
  type Daemon,
  DEPLOYER,
  DEPLOYER_PORT,
  daemons,
  HYPERVISOR,
  HYPERVISOR_PORT,
  masakari,
} from './daemons.ts';
import { environmentOf } from './environment.ts';
import type { Infrastructure } from './infrastructure.ts';
import { openstackSystems } from './systems.ts';

export const OPENSTACK = 'openstack';

export interface OpenstackOptions {
  readonly controllers: number;
  /** Folders whose files override fixtures/openstack. */
  readonly overlays: readonly string[];
  readonly ground: Infrastructure;
  /** What evacuates the servers of an unresponsive compute host. */
  readonly instanceHa: 'none' | 'evacuate' | 'masakari';
}

/**
 * `onControllers` is merged into the controllers with `together`. `elsewhere` is added with
 * `beside`, and has the systems of both.
 */
export interface OpenstackParts {
  readonly onControllers: Topology;
  readonly elsewhere: Topology;
  /** HAProxy's backends for the APIs, and the folders that define them. */
  readonly proxies: { readonly names: readonly string[]; readonly folders: readonly string[] };
}

/** Placement, Nova, Glance, Neutron's API and Cinder, with two compute hosts, on a control plane. */
export function openstack({
  controllers,
  overlays,
  ground,
  instanceHa,
}: OpenstackOptions): OpenstackParts {
  const hasMasakari = instanceHa === 'masakari';
  const all = hasMasakari ? [...daemons, ...masakari] : daemons;
  const folder = fixtureFolder(OPENSTACK);
  const planOf = (daemon: Pick<Daemon, 'name' | 'port' | 'data'>): ServicePlan => ({
    name: daemon.name,
    system: daemon.name,
    image: OPENSTACK,
    port: daemon.port,
    environment: (self) => ({
      ...environmentOf(daemon, self, ground),
      OPENSTACK_INSTANCE_HA: instanceHa,
    }),
    config: {
      folder,
      overlays,
      target: '/etc/openstack',
      of: OPENSTACK,
      ...filesOfDaemon(daemon.name),
    },
    data: daemon.data ?? [],
    arguments: () => [daemon.name],
    memoryMiB: 180,
  });
  const ofController = (number: number) =>
    all.filter(({ on }) => on !== 'computes' && on.includes(number)).map(planOf);
  const ofComputes = [
    { name: HYPERVISOR, port: HYPERVISOR_PORT },
    ...all.filter(({ on }) => on === 'computes'),
  ].map(planOf);
  const deployer = {
    ...planOf({ name: DEPLOYER, port: DEPLOYER_PORT }),
    // The deployer pings the services, so it must leave a silent broker node quickly.
    sysctls: { 'net.ipv4.tcp_syn_retries': '1' },
  };
  return {
    proxies: {
      names: all.filter(({ speaks }) => speaks === 'http').map(({ name }) => name),
      folders: ['control-plane-services', ...(hasMasakari ? ['control-plane-masakari'] : [])].map(
        fixtureFolder,
      ),
    },
    onControllers: {
      name: OPENSTACK,
      settings: {},
      systems: [],
      machines: Array.from({ length: controllers }, (_, index) => ({
        name: `${OPENSTACK}-${index + 1}`,
        services: ofController(index + 1),
      })),
    },
    elsewhere: {
      name: OPENSTACK,
      settings: {
        instanceHa,
        config: [folder, ...overlays].map((path) => relative(packageFolder, path)).join(' + '),
      },
      machines: [
        ...COMPUTES.map((name) => ({ name, services: ofComputes })),
        { name: DEPLOYER, services: [deployer] },
      ],
      systems: openstackSystems(all, ground),
    },
  };
}
