import { isIPv4 } from 'node:net';
import { relative } from 'node:path';
import { sum } from '../../../core/lists.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import type { UserProject } from '../../../model/deployment/project.ts';
import { protocols } from '../../../protocols/index.ts';
import { type Line, unverifiedTls } from '../../../protocols/line.ts';
import type { WireProtocol } from '../../../protocols/protocol.ts';
import { ownClient } from '../../project/client/protocol.ts';
import { type Findings, type FoundCluster, throughHost } from '../findings.ts';
import { type Recognised, recognise, serverIn } from './recognise.ts';

interface GuessedCluster
  extends Pick<FoundCluster, 'name' | 'protocol' | 'lines' | 'hasLeader' | 'hasShards'> {
  readonly nodes: readonly Recognised[];
}

/** Guesses the clusters of a project that is not running, from its names and files. */
export function findInFiles(read: UserProject): Findings {
  const all = recognise(read).filter(({ service }) => service.replicas > 0);
  return {
    clusters: clustersIn(all, read).map((one) => clusterOf(one, all)),
    whyLeftOut: () =>
      'the files do not show a server with a built-in protocol, or the proxy of one',
    jobs: all.filter(({ service }) => service.isJob).map(({ name }) => name),
    lines: [],
    isFromFiles: true,
  };
}

/** A system for the user's own client, with the likely nodes among these services. */
export function ownClientFor(all: readonly Recognised[]): FoundCluster {
  const stores = all.filter(({ kind }) => kind === 'database');
  return clusterOf(clientCluster(stores.length > 0 ? stores : all), all);
}

function clusterOf({ nodes, ...guess }: GuessedCluster, all: readonly Recognised[]): FoundCluster {
  const host = throughHost(guess) ?? '';
  const proxies = all.filter(({ name, kind }) => (isIPv4(host) ? kind === 'proxy' : name === host));
  const namesOf = (some: readonly Recognised[]) => some.map(({ name }) => name);
  return { ...guess, nodes: namesOf(nodes), proxies: namesOf(proxies) };
}

/** The clusters among the services. If it knows none, one for the user's own client. */
function clustersIn(all: readonly Recognised[], read: UserProject): readonly GuessedCluster[] {
  const found = protocols.flatMap((protocol) => guessesFor(protocol, all, read));
  const others = all.filter(({ kind }) => kind === 'database');
  if (found.length > 0 && countOf(others) < 2) return found;
  const own = clientCluster(others.length > 0 ? others : all);
  const isTaken = found.some(({ name }) => name === own.name);
  return [...found, isTaken ? { ...own, name: `other-${own.name}` } : own];
}

function guessesFor(
  protocol: WireProtocol,
  all: readonly Recognised[],
  read: UserProject,
): readonly GuessedCluster[] {
  const { systemName: name, hints } = protocol;
  const own = all.filter(
    (one) =>
      serverIn(one)?.protocol === protocol &&
      !one.texts.some((text) => hints.proxyText?.test(text)),
  );
  const nodes = own.filter((one) => serverIn(one)?.spoken === protocol.name);
  // One web server is no cluster.
  if (countOf(nodes) < (protocol.servers === 'stateless' ? 2 : 1)) return [];
  const guess = hints.guess({
    all,
    nodes,
    monitors: own.filter((one) => !nodes.includes(one)),
    through: (port) => throughFor(nodes, port, all),
    tlsLine: () => tlsLine(read),
  });
  return [{ ...guess, name, protocol, nodes }];
}

const countOf = (nodes: readonly Recognised[]): number =>
  sum(nodes, ({ service }) => service.replicas);

function tlsLine({ files, folder }: UserProject): Line {
  const authority = files.find(
    (file) => /(^|[/_.-])ca[^/]*$/i.test(file.path) && textOf(file)?.includes('BEGIN CERTIFICATE'),
  );
  return authority === undefined
    ? unverifiedTls()
    : { key: 'tls', value: { ca: relative(folder, authority.path) } };
}

/** A store for locks and configuration is usually there for another database. */
const COORDINATOR = /zookeeper|consul/;

function clientCluster(candidates: readonly Recognised[]): GuessedCluster {
  const stores = candidates.filter(
    ({ name, command, service }) =>
      !COORDINATOR.test(`${name} ${command} ${service.image}`) && name !== 'client',
  );
  return {
    name: ownClient.systemName,
    protocol: ownClient,
    nodes: stores.length > 0 ? stores : candidates,
    lines: [
      {
        key: 'client',
        value: 'client',
        todo: 'add your client to the project (docs/guides/compose-client.md), and check `nodes`',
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

/** The `through` line for nodes with this port, if the project has a proxy for them. */
function throughFor(
  nodes: readonly Recognised[],
  port: number,
  all: readonly Recognised[],
): readonly Line[] {
  const proxies = all.filter(
    (one) =>
      (one.kind === 'proxy' || serverIn(one)?.protocol.hints.proxyText) && !nodes.includes(one),
  );
  for (const { name, texts } of proxies) {
    const [bind] = texts.flatMap((text) => [
      ...haproxyBinds(text, port),
      ...nginxListens(text, port),
    ]);
    if (bind === undefined) continue;
    const [, address = '', entry] = /^(?:(.*):)?(\d+)$/.exec(bind) ?? [];
    const isVirtual = isIPv4(address) && !/^(0|127)\./.test(address);
    if (entry !== undefined)
      return [{ key: 'through', value: `${isVirtual ? address : name}:${entry}` }];
  }
  const mentions = ({ texts, definition }: Recognised) =>
    nodes.some(({ name }) => [...texts, definition].some((text) => text.includes(name)));
  const proxy = proxies.find((one) => one.kind === 'proxy' && mentions(one));
  if (proxy === undefined) return [];
  const { ports } = proxy;
  const entry = [...PROXY_PORTS, port].find((one) => ports.includes(one)) ?? ports[0] ?? port;
  return [
    {
      key: 'through',
      value: `${proxy.name}:${entry}`,
      isExample: true,
      todo: 'enable this line if clients connect through this proxy',
    },
  ];
}

const PROXY_PORTS = protocols.flatMap(({ hints }) => hints.proxyPorts ?? []);

/** The addresses at which HAProxy accepts connections for servers with this port. Those for reads come last. */
function haproxyBinds(text: string, port: number): readonly string[] {
  const sections = text.split(/^(?=[ \t]*(?:listen|frontend|backend)\s)/m).map((section) => ({
    section,
    name: /^\s*\w+\s+(\S+)/.exec(section)?.[1] ?? '',
    serves: new RegExp(String.raw`^[ \t]*server(-template)?\s.*:${port}\b`, 'm').test(section),
  }));
  const isForReads = ({ name }: { readonly name: string }) =>
    Number(/read(?![_-]?write)|slave|replica|\bro\b/i.test(name));
  return sections
    .filter(({ section, serves }) => {
      const backend = /^[ \t]*default_backend\s+(\S+)/m.exec(section)?.[1];
      return serves || sections.some((one) => one.serves && one.name === backend);
    })
    .toSorted((one, other) => isForReads(one) - isForReads(other))
    .flatMap(
      ({ section }) => /^[ \t]*(?:bind|listen\s+\S+)[ \t]+(\S*:\d+)/m.exec(section)?.[1] ?? [],
    );
}

/** The port of an nginx that has an upstream with this port. */
function nginxListens(text: string, port: number): readonly string[] {
  const upstream = new RegExp(
    String.raw`upstream[^{]*\{[^}]*server\s+[\w.-]+${port === 80 ? '(:80)?' : `:${port}`}[\s;]`,
  );
  const listens = [...text.matchAll(/^[ \t]*listen\s+((?:[\d.]+:)?\d+)[\s;]/gm)].map(
    ([, bind = '']) => bind,
  );
  return upstream.test(text)
    ? [...listens.filter((bind) => bind.endsWith(String(port))), ...listens]
    : [];
}
