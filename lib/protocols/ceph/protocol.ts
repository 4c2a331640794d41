import type { Signature, WireProtocol } from '../protocol.ts';
import { GATEWAY } from './login.ts';
import { type CephOptions, cephOptions } from './options.ts';
import { cephSystem } from './system.ts';

/** All daemons of Ceph send the same banner, and the login is a file on their machines. */
const daemon = (program: string): Signature => ({
  program,
  product: new RegExp(`\\b${program}\\b`),
  ports: [],
  answers: () => false,
  logins: () => [{}],
});

export const ceph = {
  name: 'ceph',
  options: cephOptions,
  // librados finds the daemons. An OSD has other ports after each start.
  usualPorts: { plain: 0, tls: 0 },
  storesData: true,
  sharesMachines: true,
  images: [GATEWAY.image],
  systemName: 'storage',
  workload: 'objects',
  load: { ratePerSecond: 20 },
  // By default, a silent OSD is reported after 20 s, and a silent monitor is left after 30 s.
  failoverSeconds: 50,
  system: cephSystem,
  servers: 'replicating',
  signature: daemon('ceph-osd'),
  monitors: {
    name: 'ceph-mon',
    title: 'monitor',
    usualPort: 0,
    hasFailover: true,
    keys: { services: 'monitors', port: 'port', password: 'keyring' },
    given: ({ monitors }) => ({ services: monitors, port: undefined, password: undefined }),
    signature: daemon('ceph-mon'),
    command: /\bceph-mon\b/,
    settings: async () => [],
  },
  hints: {
    guess: ({ nodes, monitors }) => ({
      lines: [
        {
          key: 'monitors',
          value: (monitors.length > 0 ? monitors : nodes).map(({ name }) => name),
        },
      ],
    }),
  },
  discovery: { hello: '', sendLarge: async () => undefined },
} satisfies WireProtocol<CephOptions>;
