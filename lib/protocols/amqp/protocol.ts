import { z } from 'zod';
import { type Access, loginsOf } from '../discovery.ts';
import { basicAuth, requestJson } from '../http/request.ts';
import { type Line, portLines } from '../line.ts';
import { CONNECT_WITHIN_MS } from '../members.ts';
import type { WireProtocol } from '../protocol.ts';
import { firstOf } from '../servers.ts';
import { AMQP_PORT, AMQP_TLS_PORT, MANAGEMENT_PORT } from './constants.ts';
import { guessAmqp } from './guess.ts';
import { type AmqpOptions, amqpOptions } from './options.ts';
import { amqpSystem } from './system.ts';

export const amqp = {
  name: 'amqp',
  options: amqpOptions,
  usualPorts: { plain: AMQP_PORT, tls: AMQP_TLS_PORT },
  storesData: true,
  systemName: 'mq',
  workload: 'queue',
  system: amqpSystem,
  servers: 'replicating',
  signature: {
    product: /rabbitmq/,
    ports: [AMQP_PORT, AMQP_TLS_PORT],
    // A method frame with Connection.Start.
    answers: (bytes) => bytes.startsWith('\x01\0\0') && bytes.startsWith('\0\x0a\0\x0a', 7),
    // Bitnami's image creates `user` if a project sets only the password.
    logins: ({ users, passwords, vhosts }) =>
      loginsOf([undefined, 'user', ...users], passwords).flatMap((login) => [
        login,
        ...vhosts.filter((one) => one !== '/').map((vhost) => ({ ...login, vhost })),
      ]),
  },
  hints: {
    commands: { client: /\brabbitmq(ctl|admin)/, server: /rabbitmq-server/ },
    passwordOption: 'default_pass',
    variablePrefixes: ['rabbit'],
    guess: guessAmqp,
  },
  discovery: {
    hello: 'AMQP\0\0\x09\x01',
    // A shovel or a federation connects two clusters, as a client does.
    hasPeerPort: true,
    primary: 'leader',
    places: queueChoices,
  },
} satisfies WireProtocol<AmqpOptions>;

const policiesSchema = z.array(
  z.object({ pattern: z.string(), definition: z.record(z.string(), z.unknown()) }),
);

const queuesSchema = z.array(
  z.object({
    name: z.string(),
    durable: z.boolean(),
    auto_delete: z.boolean(),
    type: z.string().default('classic'),
  }),
);

/** The queues for the workload, the best first: one like those that the broker has, or one that it would replicate. */
async function queueChoices(
  all: readonly Access[],
  ports: readonly Access[],
): Promise<readonly (readonly Line[])[]> {
  const { user = 'guest', password = 'guest', vhost = '/' } = firstOf(all).login;
  const headers = basicAuth({ user, password });
  const get = <T>(api: Access, kind: string, schema: z.ZodType<T>) =>
    requestJson(
      { ...api.endpoint, path: `/api/${kind}/${encodeURIComponent(vhost)}`, headers },
      schema,
      CONNECT_WITHIN_MS,
    ).catch(() => undefined);
  const quorum = {
    key: 'queueType',
    value: 'quorum',
    comment: 'a proposal: write classic if your applications declare classic queues',
  };
  const proposed = all.length > 1 ? [[quorum], []] : [[]];
  for (const api of ports.filter(({ server }) => server.spoken === 'http')) {
    const queues = await get(api, 'queues', queuesSchema);
    if (queues === undefined) continue;
    const like = queues.find((one) => one.durable && !one.auto_delete && one.type !== 'stream');
    const mirrored = (await get(api, 'policies', policiesSchema))?.find(
      ({ definition }) => 'ha-mode' in definition,
    );
    // The workload needs a queue of its own. Most patterns match any name with the same start.
    const start = like === undefined ? mirrored && literalStart(mirrored.pattern) : `${like.name}.`;
    const own = [
      {
        key: 'queue',
        value: `${start}blackstart`,
        comment: 'a new queue, which your policies should match',
      },
      ...(like?.type === 'quorum' ? [{ key: 'queueType', value: like.type }] : []),
    ];
    const existing = like === undefined ? [] : [[{ key: 'queue', value: like.name }]];
    const port = portLines('managementPort', [api.server], MANAGEMENT_PORT);
    return [...(start === undefined ? [] : [own]), ...existing, ...proposed].map((lines) => [
      ...port,
      ...lines,
    ]);
  }
  return proposed;
}

const literalStart = (pattern: string): string =>
  /^\^?((?:[\w-]|\\[.-])*)/.exec(pattern)?.[1]?.replaceAll('\\', '') ?? '';
