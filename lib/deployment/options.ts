import { z } from 'zod';
import { duration } from '../core/schema/duration.ts';
import { file } from '../core/schema/folder.ts';

const places = [
  z.strictObject({ secret: z.string().describe('The name of one of the project’s secrets.') }),
  z.strictObject({
    file: z.string().describe('A file, relative to the Compose file.'),
    after: z
      .string()
      .min(1)
      .exactOptional()
      .describe(
        'The text before the value, such as requirepass. Default: the first line is the value.',
      ),
  }),
  z.strictObject({
    option: z
      .string()
      .describe('An option in the service’s command or in a mounted file, such as requirepass.'),
  }),
] as const;

const user = z.union([z.string(), ...places]);

const BY_REFERENCE =
  'expected $VARIABLE, { secret: name }, { file: path } or { option: name }; a password itself would be stored with each run';

/** A string must be `$VARIABLE`. `whyNoReference` checks that, because a schema's message quotes the value. */
const password = user;

const port = z.int().min(1).max(65_535);

const ports = z.union([port, z.record(z.string(), port)]);

const path = (what: string) =>
  z.string().exactOptional().describe(`${what}, relative to the Compose file.`);

const tls = z.strictObject({
  ca: path('The certificate authority. Default: those that Node.js trusts. A file'),
  cert: path('The client’s certificate, if the server asks for one. A file'),
  key: path('The key of that certificate. A file'),
  serverName: z
    .string()
    .exactOptional()
    .describe(
      'The name that the certificate must have. Default: the name that clients connect to.',
    ),
  insecure: z.boolean().exactOptional().describe('Accept any certificate. Default: false.'),
});

const names = z.array(z.string()).readonly();

const common = {
  nodes: names.describe('The services that are its nodes. No two may be on one machine.'),
  data: z
    .array(z.string().startsWith('/'))
    .readonly()
    .exactOptional()
    .describe(
      'Folders of the nodes to put on the machine’s disk, if no volume covers their data. Default: no folders.',
    ),
};

const overTheWire = {
  ...common,
  port: ports
    .exactOptional()
    .describe(
      'The port of the nodes, or of each by its service. Default: the protocol’s usual port.',
    ),
  through: z
    .string()
    .regex(/^[\w.-]+:\d{1,5}$/, {
      error: 'expected a service or a virtual IP with a port, such as haproxy:3306',
    })
    .exactOptional()
    .describe(
      'The proxy or virtual IP to which clients connect, such as haproxy:3306. Default: the nodes.',
    ),
  tls: tls.exactOptional().describe('Set it if clients use TLS. Default: no TLS.'),
};

const login = (usual: string, usualPassword = 'no password') => ({
  user: user.exactOptional().describe(`The user, or a reference to it. Default: ${usual}.`),
  password: password
    .exactOptional()
    .describe(`A reference to the password, such as $DB_PASSWORD. Default: ${usualPassword}.`),
});

const mysql = z.strictObject({
  protocol: z.literal('mysql'),
  ...overTheWire,
  ...login('root'),
  database: user
    .exactOptional()
    .describe(
      'An existing database for the workload’s tables. Default: a new one named blackstart.',
    ),
});

const amqp = z.strictObject({
  protocol: z.literal('amqp'),
  ...overTheWire,
  ...login('guest', 'guest'),
  vhost: user.exactOptional().describe('The virtual host. Default: /.'),
  queue: z
    .string()
    .exactOptional()
    .describe('The queue. It is declared as durable if it does not exist. Default: blackstart.'),
  queueType: z
    .enum(['classic', 'quorum'])
    .exactOptional()
    .describe('The type of a queue that is declared. Default: the broker’s default.'),
  managementPort: port
    .exactOptional()
    .describe(
      'The port of the management API, which reports the roles. Default: 15672, or else 15671 with TLS.',
    ),
});

const redis = z.strictObject({
  protocol: z.literal('redis'),
  ...overTheWire,
  ...login('the user named default'),
  sentinels: names
    .exactOptional()
    .describe('The services that run Sentinel. Default: no sentinels.'),
  sentinelPort: ports.exactOptional().describe('Their port. Default: 26379.'),
  sentinelPassword: password
    .exactOptional()
    .describe('A reference to their password. Default: no password.'),
  master: z
    .string()
    .exactOptional()
    .describe('The name under which they monitor the nodes. Default: the first one.'),
});

const memcached = z.strictObject({ protocol: z.literal('memcached'), ...overTheWire });

const http = z.strictObject({
  protocol: z.literal('http'),
  ...overTheWire,
  ...login('no login'),
  vhost: user
    .exactOptional()
    .describe('The virtual host, for the Host header. Default: the name that clients connect to.'),
});

const client = z.strictObject({
  protocol: z.literal('client'),
  ...common,
  client: z.string().describe('The service that generates the load; see docs/compose-client.md.'),
  roles: z
    .boolean()
    .exactOptional()
    .describe('Whether the client answers `status` requests. Default: false.'),
});

const systemSchema = z.discriminatedUnion('protocol', [
  mysql,
  amqp,
  redis,
  memcached,
  http,
  client,
]);

const machineSchema = z.strictObject({
  services: names.describe('Its services, or single replicas such as redis-2.'),
  address: z
    .string()
    .exactOptional()
    .describe(
      'Its address for host networking, such as 10.0.0.11/24. Default: a free private one.',
    ),
  interface: z
    .string()
    .exactOptional()
    .describe('The name of its network interface. Default: eth0.'),
  sysctls: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .exactOptional()
    .describe('Its net.* kernel settings. Default: those of Docker.'),
});

export const optionsSchema = z.strictObject({
  files: z
    .array(file)
    .min(1)
    .readonly()
    .describe('The Compose files. Later ones override earlier ones, as with -f.'),
  envFiles: z
    .array(file)
    .readonly()
    .exactOptional()
    .describe('Files with variables, as with --env-file. Default: .env.'),
  profiles: names
    .exactOptional()
    .describe('The profiles to enable. Default: those in COMPOSE_PROFILES.'),
  machines: z
    .record(z.string().regex(/^[a-zA-Z0-9][\w-]*$/), machineSchema)
    .exactOptional()
    .describe(
      'Machines with several containers, by name; see docs/compose.md. Default: each container is a machine.',
    ),
  systems: z
    .record(z.string().regex(/^[a-z][a-z0-9-]*$/), systemSchema)
    .describe(
      'The clusters in the project, by the name that workloads and targets use; see docs/compose.md.',
    ),
  afterUp: file
    .exactOptional()
    .describe(
      'A shell script that forms the clusters after `docker compose up`; see docs/init.md. Default: no script.',
    ),
  operatorStarts: names
    .exactOptional()
    .describe(
      'Services without a restart policy that are started after a boot, as an operator would. Default: they stay down.',
    ),
  startWithin: duration
    .exactOptional()
    .describe(
      'The time for the containers to become healthy, and again for each cluster to form. Default: 120 s.',
    ),
});

export type ComposeOptions = z.output<typeof optionsSchema>;
export type SystemOptions = z.output<typeof systemSchema>;
export type OptionsOf<Protocol extends SystemOptions['protocol']> = Extract<
  SystemOptions,
  { protocol: Protocol }
>;
export type TlsOptions = z.output<typeof tls>;

/** Why a password is refused; undefined if it is a reference. The message does not quote it. */
export const whyNoReference = (given: unknown): string | undefined =>
  typeof given === 'string' && !/^\$\{?\w+\}?$/.test(given) ? BY_REFERENCE : undefined;
