import { UsageError } from '../../core/errors.ts';
import type { Host } from '../../core/machine.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import { profileLayers } from '../../core/profile.ts';
import { recipe } from '../../core/recipe.ts';
import { after, beside, together } from '../../core/together.ts';
import type { Topology } from '../../core/topology.ts';
import { withRetries } from '../../core/with-retries.ts';
import { ceph } from '../ceph/index.ts';
import { edge } from '../edge/index.ts';
import { virtualAddress } from '../edge/names.ts';
import { galera } from '../galera/index.ts';
import { keystone } from '../keystone/index.ts';
import { API_PORT } from '../keystone/names.ts';
import { memcached } from '../memcached/index.ts';
import { MEMCACHED_PORT } from '../memcached/port.ts';
import { OPENSTACK, openstack } from '../openstack/index.ts';
import { rabbitmq } from '../rabbitmq/index.ts';
import { redisSentinel } from '../redis/index.ts';
import { ground } from './ground.ts';
import { type ControlPlaneOptions, optionsSchema } from './options.ts';

export type { ControlPlaneOptions };

/**
 * The control plane of a cloud: machines that each run MariaDB with Galera, RabbitMQ, Redis with
 * Sentinel, memcached, Keystone, HAProxy and keepalived. Users come in at the business address, at layer 7; services reach
 * the database at the database address, where one node at a time takes everything.
 */
export const controlPlane = recipe({
  word: 'control-plane',
  options: optionsSchema,
  make: controllersTogether,
});

function controllersTogether({
  controllers = 3,
  storage = 'none',
  services = 'keystone',
  profile,
  overlays = {},
  database = 'virtual-address',
  preempt = false,
  instanceHa = 'none',
  synRetries,
  tcpRetries2,
  ...rotation
}: ControlPlaneOptions): Topology {
  assertControllers(controllers);
  if (instanceHa !== 'none' && services !== 'all') {
    throw new UsageError(
      `controlPlane instanceHa: ${instanceHa} needs Nova, and there is Keystone alone`,
      {
        hint: "Add services: 'all'.",
      },
    );
  }
  const layers = (system: string): readonly string[] => [
    ...profileLayers(profile, system),
    ...(overlays[system] ?? []),
  ];
  const cloud =
    services === 'all'
      ? [openstack({ controllers, overlays: layers(OPENSTACK), ground, instanceHa })]
      : [];
  const controllersAlone = together(
    { name: 'control-plane', machine: 'controller' },
    after(
      [],
      galera({
        overlays: layers('galera'),
        clustercheck: 'yes',
        ...(database === 'virtual-address' ? { through: databaseAddress } : {}),
      }),
    ),
    after([], rabbitmq({ overlays: layers('rabbitmq') })),
    after([], redisSentinel({ overlays: layers('redis') })),
    after([], memcached({ overlays: layers('memcached') })),
    after(
      ['galera', 'memcached'],
      keystone({
        ...rotation,
        overlays: layers('keystone'),
        database: (self) => virtualAddress(self, 'database'),
        memcached: (_, all) => all.map(({ address }) => `${address}:${MEMCACHED_PORT}`),
        endpoints: (machines) => machines.slice(0, 1).map(identityAt),
      }),
    ),
    // Beside Keystone, whose nodes it checks, and which reaches the database through it. Not earlier: an
    // HAProxy that sees nodes of the database come up one by one cuts sessions when the first one does.
    after(
      ['galera'],
      edge({
        addresses: ['business', 'database'],
        preempt,
        overlays: [
          fixtureFolder('control-plane'),
          ...cloud.flatMap(({ proxies }) => proxies.folders),
          ...layers('edge'),
        ],
        later: cloud.flatMap(({ proxies }) => proxies.names),
      }),
    ),
    ...cloud.map(({ onControllers }) => onControllers),
  );
  const settings = { ...controllersAlone.settings, ...(profile === undefined ? {} : { profile }) };
  const plane = { ...controllersAlone, settings };
  const others = [
    ...cloud.map(({ elsewhere }) => elsewhere),
    ...(storage === 'none' ? [] : [after([], ceph())]),
  ];
  const whole =
    others.length === 0
      ? plane
      : beside(cloud.length === 0 ? plane.name : OPENSTACK, plane, ...others);
  return withRetries(whole, { tcp_syn_retries: synRetries, tcp_retries2: tcpRetries2 });
}

/** Where users log in. */
const identityAt = (machine: Host): string => `${virtualAddress(machine)}:${API_PORT}`;

/** Every HAProxy listens there; the one that keepalived has given the address gets the connections. */
const databaseAddress = {
  name: 'database address',
  address: ([first]: readonly Host[]) => {
    if (first === undefined) throw new RangeError('the control plane has no machine');
    return virtualAddress(first, 'database');
  },
};

function assertControllers(controllers: number): void {
  if (controllers === 3) return;
  throw new UsageError(`controlPlane controllers: expected 3, found ${controllers}`, {
    hint: 'The images of RabbitMQ and the files of the edge are for three.',
  });
}
