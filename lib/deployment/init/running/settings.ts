import { relative } from 'node:path';
import { z } from 'zod';
import { textOf } from '../../../platforms/compose/project/mounted-files.ts';
import { projectFolder } from '../../../platforms/compose/project/program.ts';
import { requestJson } from '../../../protocols/http/request.ts';
import { CONNECT_WITHIN_MS } from '../../../protocols/protocol.ts';
import { listOf } from '../../../protocols/redis/sentinel-status.ts';
import { MANAGEMENT_PORT } from '../../../systems/rabbitmq/constants.ts';
import { SENTINEL_PORT } from '../../../systems/redis/constants.ts';
import { firstOf, serverAt } from '../../directory.ts';
import { type Line, missingPassword } from '../line.ts';
import type { Group } from './groups.ts';
import { acceptsTls } from './handshake.ts';
import {
  type Access,
  acceptedLogins,
  askRedis,
  askSql,
  type LoginSearch,
  loginLines,
} from './logins.ts';
import { anyTls, endpointAt, type Listener, type RunningProject } from './project.ts';

/** The services of these servers, or the single replicas if a service has others too. */
export const namesOf = (
  servers: readonly Listener[],
  { plan }: RunningProject,
): readonly string[] => [
  ...new Set(
    servers.map(({ id, service }) =>
      plan.containers.every(
        (one) => one.service !== service || servers.some((server) => server.id === one.id),
      )
        ? service
        : id,
    ),
  ),
];

/** Empty if all servers have the usual port. */
export function portLines(
  key: string,
  servers: readonly Listener[],
  usual: number,
): readonly Line[] {
  const [port = usual, other] = new Set(servers.map((one) => one.port));
  if (other === undefined) return port === usual ? [] : [{ key, value: port }];
  return [{ key, value: Object.fromEntries(servers.map((one) => [one.service, one.port])) }];
}

/** Names the first of the project's certificates with which clients accept these servers. */
export async function tlsLine(
  servers: readonly Listener[],
  project: RunningProject,
): Promise<Line> {
  const { files, source } = project.read;
  const certificates = files.filter(
    (file) => /\.(pem|crt|cert?)$/.test(file.path) && textOf(file)?.includes('BEGIN CERTIFICATE'),
  );
  for (const { path } of certificates.slice(0, 20)) {
    const value = { ca: relative(projectFolder(source), path) };
    const accepted = await Promise.all(
      servers.map((one) => acceptsTls(endpointAt(one, value, project))),
    );
    if (accepted.every(Boolean)) return { key: 'tls', value };
  }
  return {
    key: 'tls',
    value: { insecure: true },
    comment: 'with `ca` and `serverName` instead, clients check the certificate',
  };
}

export async function sentinelLines(
  { nodes, sentinels }: Group,
  search: LoginSearch,
): Promise<readonly Line[]> {
  if (sentinels.length === 0) return [];
  const placed = [
    { key: 'sentinels', value: namesOf(sentinels, search) },
    ...portLines('sentinelPort', sentinels, SENTINEL_PORT),
  ];
  for await (const login of acceptedLogins(sentinels, search)) {
    const password = loginLines(login, sentinels, search);
    if (password === undefined) continue;
    const masters = await askRedis(
      { server: firstOf(sentinels), login },
      ['SENTINEL', 'MASTERS'],
      search,
    ).then(listOf, () => []);
    const master = masters.find(({ ip = '' }) => serverAt(nodes, ip) !== undefined)?.['name'];
    return [
      ...placed,
      // Applications ask for the group by its name. Without this line, a run would follow a new name.
      ...(master === undefined ? [] : [{ key: 'master', value: master }]),
      ...password.map(({ value }) => ({ key: 'sentinelPassword', value })),
    ];
  }
  return [
    ...placed,
    missingPassword(
      'sentinelPassword',
      'the Sentinels accept no password that the project contains; refer to theirs',
    ),
  ];
}

const OWN_DATABASES = ['information_schema', 'performance_schema', 'mysql', 'sys'];

/**
 * The places for the workload's table, the best first. A new database comes last if the servers filter what they
 * replicate.
 */
export async function databaseChoices(
  all: readonly Access[],
  project: RunningProject,
): Promise<readonly (readonly Line[])[]> {
  const cells = async (access: Access, statement: string) =>
    (await askSql(access, statement, project).catch(() => [])).flat().map(String);
  const existing = (await cells(firstOf(all), 'SHOW DATABASES')).filter(
    (name) => !OWN_DATABASES.includes(name),
  );
  const statuses = await Promise.all(
    all.flatMap((one) =>
      ['MASTER', 'BINARY LOG', 'SLAVE', 'REPLICA'].map((kind) => cells(one, `SHOW ${kind} STATUS`)),
    ),
  );
  const mentioned = statuses.flat().flatMap((cell) => cell.split(/[,.]/));
  const choice = (value: string) => [{ key: 'database', value }];
  return [
    ...existing.filter((name) => mentioned.includes(name)).map(choice),
    [],
    ...existing.filter((name) => !mentioned.includes(name)).map(choice),
  ];
}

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
export async function queueChoices(
  all: readonly Access[],
  project: RunningProject & { readonly listeners: readonly Listener[] },
): Promise<readonly (readonly Line[])[]> {
  const {
    server,
    login: { user = 'guest', password = 'guest', vhost = '/' },
  } = firstOf(all);
  const headers = {
    authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`,
  };
  const get = <T>(api: Listener, kind: string, schema: z.ZodType<T>) =>
    requestJson(
      {
        ...endpointAt(api, anyTls(api), project),
        path: `/api/${kind}/${encodeURIComponent(vhost)}`,
        headers,
      },
      schema,
      CONNECT_WITHIN_MS,
    ).catch(() => undefined);
  const quorum = {
    key: 'queueType',
    value: 'quorum',
    comment: 'a proposal: write classic if your applications declare classic queues',
  };
  const proposed = all.length > 1 ? [[quorum], []] : [[]];
  for (const api of project.listeners.filter(
    ({ id, spoken }) => id === server.id && spoken === 'http',
  )) {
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
    const port = portLines('managementPort', [api], MANAGEMENT_PORT);
    return [...(start === undefined ? [] : [own]), ...existing, ...proposed].map((lines) => [
      ...port,
      ...lines,
    ]);
  }
  return proposed;
}

const literalStart = (pattern: string): string =>
  /^\^?((?:[\w-]|\\[.-])*)/.exec(pattern)?.[1]?.replaceAll('\\', '') ?? '';
