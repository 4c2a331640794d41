import { z } from 'zod';
import {
  credentialLines,
  type Guess,
  mentions,
  NO_PASSWORD,
  optionIn,
  portInFiles,
  type ServiceFiles,
  type SystemFiles,
  variableOf,
} from '../hints.ts';
import type { Line } from '../line.ts';
import { AMQP_PORT, AMQP_TLS_PORT } from './constants.ts';

const definitionsSchema = z.object({
  users: z.array(z.object({ name: z.string() })).default([]),
  queues: z
    .array(
      z.object({
        name: z.string(),
        vhost: z.string().default('/'),
        auto_delete: z.boolean().default(false),
      }),
    )
    .default([]),
  policies: z.array(z.object({ pattern: z.string() })).default([]),
});

/** The settings of brokers, from their files and their definitions. */
export function guessAmqp({ nodes, all, through, tlsLine }: SystemFiles): Guess {
  const definitions = nodes
    .flatMap(({ texts }) => texts)
    .flatMap((text) => (/"(users|queues|policies)"/.test(text) ? (parsed(text) ?? []) : []));
  const { users = [], queues = [], policies = [] } = definitions[0] ?? {};
  const setting = (name: string) => nodes.map((one) => one.option(name)).find(Boolean);
  const hasOnlyTls = setting('listeners.tcp') === 'none';
  const { port, lines } = hasOnlyTls
    ? { port: Number(setting('listeners.ssl.default') ?? AMQP_TLS_PORT), lines: [] }
    : portInFiles(nodes, AMQP_PORT);
  const login = amqpLogin(
    nodes,
    users.map(({ name }) => name),
  );
  const queue = queues.find(({ auto_delete: isTemporary }) => !isTemporary);
  const hasPolicy = policies.length > 0 || mentions(all, /set_policy/);
  const queueLines: readonly Line[] =
    queue !== undefined
      ? [
          { key: 'queue', value: queue.name },
          ...(queue.vhost === '/' || login.some(({ key }) => key === 'vhost')
            ? []
            : [{ key: 'vhost', value: queue.vhost }]),
        ]
      : [
          hasPolicy
            ? { key: 'queue', value: 'blackstart', todo: 'give a name that your policies match' }
            : {
                key: 'queueType',
                value: 'quorum',
                todo: 'write classic if your applications declare classic queues',
              },
        ];
  return {
    lines: [
      ...lines,
      ...(hasOnlyTls
        ? [...(port === AMQP_TLS_PORT ? [] : [{ key: 'port', value: port }]), tlsLine()]
        : []),
      ...through(port),
      ...login,
      ...queueLines,
    ],
    hasLeader: mentions(nodes, /management|15672|load_definitions|bitnami/),
  };
}

function parsed(text: string): z.infer<typeof definitionsSchema> | undefined {
  try {
    return definitionsSchema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
}

function amqpLogin(nodes: readonly ServiceFiles[], defined: readonly string[]): readonly Line[] {
  const named = (pattern: string, option: string) =>
    variableOf(nodes, new RegExp(`^RABBITMQ_(${pattern})$`)) ?? optionIn(nodes, option);
  const [user] = defined;
  // A broker that imports users creates no default user.
  if (
    user !== undefined &&
    !defined.includes('guest') &&
    named('DEFAULT_USER|USERNAME', 'default_user') === undefined
  ) {
    const password = variableOf(nodes, new RegExp(`${RegExp.escape(user)}_PASS(WORD)?$`, 'i'));
    return [
      { key: 'user', value: user },
      password === undefined ? NO_PASSWORD : { key: 'password', value: password },
    ];
  }
  return credentialLines({
    user: named('DEFAULT_USER|USERNAME', 'default_user'),
    password: named('DEFAULT_PASS|PASSWORD', 'default_pass'),
    vhost: named('DEFAULT_VHOST|VHOST', 'default_vhost'),
  });
}
