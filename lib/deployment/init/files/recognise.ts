import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { configurationTexts, textOf } from '../../../platforms/compose/project/mounted-files.ts';
import {
  type ComposeService,
  declaredPorts,
  isAwaitedJob,
  unescaped,
} from '../../../platforms/compose/project/project.ts';
import {
  filesOf,
  inlineConfigsOf,
  type ReadProject,
} from '../../../platforms/compose/project/secrets.ts';

/** What a service runs. `database` is a product for which the user must supply a client. */
export type Kind =
  | 'mysql'
  | 'amqp'
  | 'redis'
  | 'sentinel'
  | 'memcached'
  | 'http'
  | 'proxy'
  | 'database'
  | 'other';

export interface Recognised {
  readonly name: string;
  readonly service: ComposeService;
  readonly kind: Kind;
  /** Its entry point and command. */
  readonly command: string;
  /** The configuration files that it mounts, and those that its Dockerfile copies. */
  readonly texts: readonly string[];
}

/** Tools around a cluster, whose names contain that of the product. */
const TOOL =
  /exporter|admin|commander|insight|garbd|arbitrator|backup|orchestrator|keepalived|browser|benchmark|perf-?test/;

/** In this order: a proxy or a sentinel is often named after the product, or runs its image. */
const PRODUCTS: readonly (readonly [Kind, RegExp])[] = [
  ['proxy', /haproxy|proxysql|maxscale|router|pgbouncer|pgpool|twemproxy|nutcracker|traefik|envoy/],
  ['sentinel', /sentinel/],
  ['mysql', /mariadb|mysql|percona(?!.*(mongo|postgres))|galera|pxc/],
  ['amqp', /rabbitmq/],
  ['redis', /redis|valkey|keydb/],
  ['memcached', /memcached/],
  ['http', /nginx|httpd|apache2|caddy|whoami/],
  [
    'database',
    /postgres|patroni|spilo|mongo|cockroach|cassandra|scylla|kafka|nats|minio|opensearch|elasticsearch|etcd|zookeeper|consul/,
  ],
];

const PORTS: readonly (readonly [Kind, number])[] = [
  ['sentinel', 26379],
  ['mysql', 3306],
  ['amqp', 5672],
  ['amqp', 5671],
  ['redis', 6379],
  ['memcached', 11211],
  ['database', 5432],
  ['http', 80],
  ['http', 8080],
];

/** A container that runs one of these, and no server, sets the cluster up or is there for its operator. */
const CLIENT =
  /\b(redis-cli|valkey-cli|rabbitmqctl|rabbitmqadmin|mysqlsh|(?<!=)(mysql|mariadb) +-|sleep +infinity|tail +-f)/;
const SERVER = /(redis|valkey|keydb)-(server|sentinel)|mysqld|mariadbd|rabbitmq-server|entrypoint/;
const JOB_NAME = /(^|[-_])(init|setup|config(ure|urator)?|migrat\w+|seed|cli|client)($|[-_\d])/;

/** For each service. Anything beyond this is data. */
const CONFIGURATION_BYTES = 2 * 2 ** 20;

/** Recognises each service by its command, its image, its name and its ports, in this order. */
export function recognise(read: ReadProject): readonly Recognised[] {
  const { project } = read;
  return Object.entries(project.services).map(([name, service]) => {
    const command = [...(service.entrypoint ?? []), ...(service.command ?? [])]
      .map(unescaped)
      .join(' ');
    const built =
      service.build ??
      Object.values(project.services).find(
        ({ image, build }) => build && image !== undefined && image === service.image,
      )?.build;
    const { base, copied } = dockerfileOf(built);
    // A vendor's name, before the last slash, is also on its other products.
    const image = `${service.image ?? ''} ${base}`.replaceAll(/\S*\/|[:@]\S+/g, '').toLowerCase();
    const isHelper =
      isAwaitedJob(project, name) ||
      TOOL.test(`${image} ${name}`) ||
      ((CLIENT.test(command) || JOB_NAME.test(name)) && !SERVER.test(command));
    const kind = isHelper ? 'other' : kindOf({ name, service, command, image });
    const texts = [
      ...configurationTexts(filesOf(service, read), CONFIGURATION_BYTES),
      ...inlineConfigsOf(service, project),
      ...copied,
    ];
    return { name, service, kind, command, texts };
  });
}

function kindOf({
  name,
  service,
  command,
  image,
}: Pick<Recognised, 'name' | 'service' | 'command'> & { readonly image: string }): Kind {
  const productIn = (text: string) => PRODUCTS.find(([, pattern]) => pattern.test(text))?.[0];
  const ports = declaredPorts(service);
  const byPort = PORTS.find(([, port]) => ports.includes(port))?.[0];
  const program = basename(command.split(' ')[0] ?? '');
  const kind =
    productIn(program) ??
    productIn(image) ??
    (service.build && productIn(name)) ??
    byPort ??
    'other';
  const isSentinel =
    /--sentinel|-sentinel\b|sentinel\w*\.(conf|sh)/.test(command) ||
    /sentinel/.test(name) ||
    byPort === 'sentinel';
  return kind === 'redis' && isSentinel ? 'sentinel' : kind;
}

/** The last base image of a build, and the small files that it copies. */
function dockerfileOf(build: ComposeService['build']): {
  readonly base: string;
  readonly copied: readonly string[];
} {
  const textAt = (path: string): string => {
    const whole = resolve(unescaped(build?.context ?? ''), path);
    try {
      return (build && textOf({ path: whole, stats: statSync(whole) })) ?? '';
    } catch {
      // It does not exist.
      return '';
    }
  };
  const text = textAt(build?.dockerfile ?? 'Dockerfile');
  return {
    base: [...text.matchAll(/^FROM +(?:--\S+ +)*(\S+)/gim)].at(-1)?.[1] ?? '',
    copied: [...text.matchAll(/^(?:COPY|ADD) +(?:--\S+ +)*(\S+\.(?:cfg|conf|cnf|json)) /gim)].map(
      ([, path = '']) => textAt(path),
    ),
  };
}
