import { isIPv4 } from 'node:net';
import { relative } from 'node:path';
import { z } from 'zod';
import { textOf } from '../../../platforms/compose/project/mounted-files.ts';
import { replicasOf } from '../../../platforms/compose/project/placement.ts';
import { projectFolder } from '../../../platforms/compose/project/program.ts';
import { declaredPorts, isAwaitedJob } from '../../../platforms/compose/project/project.ts';
import { optionOf, type ReadProject } from '../../../platforms/compose/project/secrets.ts';
import { SENTINEL_PORT } from '../../../systems/redis/constants.ts';
import { USUAL_PORTS } from '../../members.ts';
import { type Findings, type FoundCluster, throughHost } from '../findings.ts';
import type { Line } from '../line.ts';
import { amqpLogin, mysqlLogin, redisLogin } from './credentials.ts';
import { throughFor } from './proxies.ts';
import { type Kind, type Recognised, recognise } from './recognise.ts';

interface Guess extends Pick<FoundCluster, 'name' | 'protocol' | 'lines'> {
  readonly nodes: readonly Recognised[];
  readonly hasLeader?: boolean;
}

/** Guesses the clusters of a project that is not running, from its names and files. */
export function findInFiles(read: ReadProject): Findings {
  const started = replicasOf(read.project).map(({ service }) => service);
  const all = recognise(read).filter(({ name }) => started.includes(name));
  return {
    clusters: clustersIn(all, read).map((one) => clusterOf(one, all)),
    whyLeftOut: () =>
      'the files do not show a server with a built-in protocol, or the proxy of one',
    jobs: all.map(({ name }) => name).filter((name) => isAwaitedJob(read.project, name)),
    lines: [],
    isFromFiles: true,
  };
}

/** A system for the user's own client, with the likely nodes among these services. */
export function ownClientFor(all: readonly Recognised[]): FoundCluster {
  const stores = all.filter(({ kind }) => kind === 'database');
  return clusterOf(clientCluster(stores.length > 0 ? stores : all), all);
}

function clusterOf(
  { nodes, hasLeader = false, ...guess }: Guess,
  all: readonly Recognised[],
): FoundCluster {
  const host = throughHost(guess) ?? '';
  const proxies = all.filter(({ name, kind }) => (isIPv4(host) ? kind === 'proxy' : name === host));
  const namesOf = (some: readonly Recognised[]) => some.map(({ name }) => name);
  return { ...guess, hasLeader, nodes: namesOf(nodes), proxies: namesOf(proxies) };
}

/** The clusters among the services. If it knows none, one for the user's own client. */
function clustersIn(all: readonly Recognised[], read: ReadProject): readonly Guess[] {
  const of = (kind: Kind) => all.filter((one) => one.kind === kind);
  const context = { all, read };
  const found = [
    mysqlCluster(of('mysql'), context),
    amqpCluster(of('amqp'), context),
    redisCluster(of('redis'), of('sentinel'), context),
    plainCluster('cache', 'memcached', of('memcached'), context),
    // An nginx with upstreams is a proxy, and one web server is no cluster.
    plainCluster(
      'web',
      'http',
      of('http').filter(({ texts }) => !texts.some((text) => /proxy_pass/.test(text))),
      context,
    ),
  ].filter(({ protocol, nodes }) => countOf(nodes) > (protocol === 'http' ? 1 : 0));
  const others = of('database');
  if (found.length > 0 && countOf(others) < 2) return found;
  return [...found, clientCluster(others.length > 0 ? others : all)];
}

interface Context {
  readonly all: readonly Recognised[];
  readonly read: ReadProject;
}

const countOf = (nodes: readonly Recognised[]): number =>
  nodes.reduce((sum, { service: { deploy, scale } }) => sum + (deploy?.replicas ?? scale ?? 1), 0);

const mentions = (nodes: readonly Recognised[], pattern: RegExp): boolean =>
  nodes.some(({ service, texts }) =>
    [JSON.stringify(service), ...texts].some((text) => pattern.test(text)),
  );

/** The port that the nodes' command or files set, and the line for it unless it is the usual one. */
function portOf(
  nodes: readonly Recognised[],
  usual: number,
  key = 'port',
): { readonly port: number; readonly lines: readonly Line[] } {
  const portIn = ({ command, texts, kind }: Recognised): number => {
    const own = texts.filter((text) => /sentinel monitor/.test(text) === (kind === 'sentinel'));
    const flag = kind === 'memcached' ? /\s(?:-p|--port)[= ]?(\d+)/ : /--port[= ](\d+)/;
    const found =
      flag.exec(` ${command}`) ??
      own
        .map((text) => /^(?:port|listeners\.tcp\.default)[ \t=]+(\d+)\s*$/m.exec(text))
        .find(Boolean);
    return Number(found?.[1] ?? usual) || usual;
  };
  const [port = usual, other] = new Set(nodes.map(portIn));
  if (other !== undefined)
    return {
      port,
      lines: [{ key, value: Object.fromEntries(nodes.map((one) => [one.name, portIn(one)])) }],
    };
  return { port, lines: port === usual ? [] : [{ key, value: port }] };
}

function mysqlCluster(nodes: readonly Recognised[], { all }: Context): Guess {
  const { port, lines } = portOf(nodes, USUAL_PORTS.mysql[0]);
  return {
    name: 'db',
    protocol: 'mysql',
    nodes,
    lines: [...lines, ...throughFor(nodes, port, all), ...mysqlLogin(nodes)],
  };
}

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

function amqpCluster(nodes: readonly Recognised[], { all, read }: Context): Guess {
  const definitions = nodes
    .flatMap(({ texts }) => texts)
    .flatMap((text) => (/"(users|queues|policies)"/.test(text) ? (parsed(text) ?? []) : []));
  const { users = [], queues = [], policies = [] } = definitions[0] ?? {};
  const setting = (name: string) =>
    nodes.map(({ service }) => optionOf(name, service, read)).find(Boolean);
  const hasOnlyTls = setting('listeners.tcp') === 'none';
  const { port, lines } = hasOnlyTls
    ? { port: Number(setting('listeners.ssl.default') ?? USUAL_PORTS.amqp[1]), lines: [] }
    : portOf(nodes, USUAL_PORTS.amqp[0]);
  const login = amqpLogin(
    nodes,
    users.map(({ name }) => name),
    read,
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
    name: 'mq',
    protocol: 'amqp',
    nodes,
    lines: [
      ...lines,
      ...(hasOnlyTls
        ? [...(port === USUAL_PORTS.amqp[1] ? [] : [{ key: 'port', value: port }]), tlsLine(read)]
        : []),
      ...throughFor(nodes, port, all),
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

function tlsLine({ files, source }: ReadProject): Line {
  const authority = files.find(
    (file) => /(^|[/_.-])ca[^/]*$/i.test(file.path) && textOf(file)?.includes('BEGIN CERTIFICATE'),
  );
  return authority === undefined
    ? {
        key: 'tls',
        value: { insecure: true },
        todo: 'give `ca` instead, so that clients check the certificate',
      }
    : { key: 'tls', value: { ca: relative(projectFolder(source), authority.path) } };
}

function redisCluster(
  nodes: readonly Recognised[],
  sentinels: readonly Recognised[],
  { all, read }: Context,
): Guess {
  if (mentions(nodes, /^[ \t]*cluster-enabled yes|--cluster-enabled\W+yes|redis-cluster/m))
    return { ...clientCluster(nodes), name: 'kv' };
  const { port, lines } = portOf(nodes, USUAL_PORTS.redis[0]);
  return {
    name: 'kv',
    protocol: 'redis',
    nodes,
    lines: [
      ...lines,
      ...(sentinels.length === 0
        ? []
        : [{ key: 'sentinels', value: sentinels.map(({ name }) => name) }]),
      ...portOf(sentinels, SENTINEL_PORT, 'sentinelPort').lines,
      ...masterLines(sentinels),
      ...throughFor(nodes, port, all),
      ...redisLogin(nodes, sentinels, read),
    ],
  };
}

/** Applications ask for the group by its name. Without this line, a run would follow a new name. */
function masterLines(sentinels: readonly Recognised[]): readonly Line[] {
  const [name] = sentinels
    .flatMap(({ texts }) => texts)
    .flatMap((text) => /^[ \t]*sentinel[ \t]+monitor[ \t]+([\w.-]+)[ \t]/m.exec(text)?.[1] ?? []);
  return name === undefined ? [] : [{ key: 'master', value: name }];
}

function plainCluster(
  name: string,
  protocol: 'memcached' | 'http',
  nodes: readonly Recognised[],
  { all }: Context,
): Guess {
  const [usual] = USUAL_PORTS[protocol];
  const declared =
    protocol === 'http' ? nodes.flatMap(({ service }) => declaredPorts(service))[0] : undefined;
  const { port, lines } =
    declared === undefined || declared === usual
      ? portOf(nodes, usual)
      : { port: declared, lines: [{ key: 'port', value: declared }] };
  return {
    name,
    protocol,
    nodes,
    lines: [...lines, ...throughFor(nodes, port, all)],
  };
}

/** A store for locks and configuration is usually there for another database. */
const COORDINATOR = /etcd|zookeeper|consul/;

function clientCluster(candidates: readonly Recognised[]): Guess {
  const stores = candidates.filter(
    ({ name, command, service }) =>
      !COORDINATOR.test(`${name} ${command} ${service.image}`) && name !== 'client',
  );
  return {
    name: 'store',
    protocol: 'client',
    nodes: stores.length > 0 ? stores : candidates,
    lines: [
      {
        key: 'client',
        value: 'client',
        todo: 'add a service that runs your client (docs/compose-client.md), and check `nodes`',
      },
      {
        key: 'roles',
        value: true,
        isExample: true,
        todo: 'enable this line if the client answers status requests',
      },
    ],
  };
}
