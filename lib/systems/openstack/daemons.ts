/** One program of OpenStack: a system of its own, so that targets and findings name it. */
export interface Daemon {
  readonly name: string;
  /** An API answers its users at the port; any other listens to the broker, and has the port for its watch. */
  readonly speaks: 'http' | 'rpc';
  readonly port: number;
  /** The controllers that run it, counted from 1, or every compute host. */
  readonly on: readonly number[] | 'computes';
  /** Those that must answer before it starts. */
  readonly after?: readonly string[];
  /** Folders on its machine's disk. */
  readonly data?: readonly string[];
}

/** On each compute host: it has the guests that nova-compute starts. */
export const HYPERVISOR = 'hypervisor';
export const HYPERVISOR_PORT = 7_206;

/** Two can lose one; a third would cost every start half as much again. */
const twice = [1, 2];

export const placementApi: Daemon = {
  name: 'placement-api',
  speaks: 'http',
  port: 8_778,
  on: twice,
};
export const neutronApi: Daemon = { name: 'neutron-api', speaks: 'http', port: 9_696, on: twice };
export const novaApi: Daemon = { name: 'nova-api', speaks: 'http', port: 8_774, on: twice };
export const cinderApi: Daemon = { name: 'cinder-api', speaks: 'http', port: 8_776, on: twice };

/** Once: its images are files on its own machine. */
export const glanceApi: Daemon = {
  ...{ name: 'glance-api', speaks: 'http', port: 9_292, on: [3] },
  data: ['/var/lib/glance'],
};

/** In the order of their start. fixtures/control-plane-services has the APIs in the same places. */
export const daemons: readonly Daemon[] = [
  placementApi,
  glanceApi,
  neutronApi,
  novaApi,
  cinderApi,
  { name: 'nova-conductor', speaks: 'rpc', port: 7_201, on: twice, after: [placementApi.name] },
  { name: 'nova-scheduler', speaks: 'rpc', port: 7_202, on: twice, after: [placementApi.name] },
  {
    ...{ name: 'nova-compute', speaks: 'rpc', port: 7_203, on: 'computes' },
    after: ['nova-conductor', placementApi.name, HYPERVISOR],
  },
  { name: 'cinder-volume', speaks: 'rpc', port: 7_205, on: twice },
  // It asks the backends once, at its start, and then waits a minute for one that did not hear that.
  { name: 'cinder-scheduler', speaks: 'rpc', port: 7_204, on: twice, after: ['cinder-volume'] },
];

/** Where Masakari recovers compute hosts. */
export const masakari: readonly Daemon[] = [
  { name: 'masakari-api', speaks: 'http', port: 15_868, on: [3] },
  { name: 'masakari-engine', speaks: 'rpc', port: 7_207, on: [3] },
];

/** images/openstack/make-seed has made them known to Nova. */
export const COMPUTES = ['compute-1', 'compute-2'];

/** A machine, its service and its system: it fills databases and catalog, and pings the others from outside. */
export const DEPLOYER = 'deployer';
export const DEPLOYER_PORT = 7_200;
