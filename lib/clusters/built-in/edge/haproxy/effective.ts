import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
} from '../../../../model/product/parsed-setting.ts';
import { leadingNumber, type ValueKind } from '../../../../model/product/value-kind.ts';
import { edgeDefaults } from '../defaults.ts';
import { STATS_PORT } from '../names.ts';
import { withOneCheckRequest } from './check-requests.ts';
import { SERVER_FLAGS } from './keywords.ts';
import { portOf } from './listeners.ts';
import { type HaproxyReading, readHaproxy } from './parse.ts';
import { proxySettings, type Server, serversIn } from './proxy-settings.ts';

type Settings = readonly ParsedSetting[];

/**
 * The effective settings of each proxy and server in haproxy.cfg: its own, and those from
 * `defaults` and `default-server`. A number that HAProxy rejects or misreads stays at its original
 * line, so that a warning can name it.
 */
export function readHaproxyInEffect(texts: ConfigTexts): ParsedConfig {
  const reading = readHaproxy(texts);
  const refused = new Set(reading.settings.filter(isRefused));
  // Keep invalid server options. Otherwise the server would seem to use HAProxy's default.
  const isHad = (one: ParsedSetting) => SERVER_LINE.test(one.name);
  const taken = reading.settings.filter((one) => !refused.has(one) || isHad(one));
  const settingsOf = proxySettings({ ...reading, settings: taken });
  const reported = proxySettings({ ...reading, settings: taken, inherits: new Map() });
  return {
    settings: [
      ...taken.filter(({ section }) => !/^(defaults|frontend|listen|backend)\b/.test(section)),
      ...servicesIn(reading, settingsOf).flatMap((one) =>
        settingsIn(one, one.isStatus ? reported : settingsOf),
      ),
      ...refused,
    ],
    notUnderstood: reading.notUnderstood,
  };
}

const SERVER_LINE = /^(default-)?server /;

const COUNTS =
  /^(maxconn|maxconnrate|maxsslconn|ulimit-n|fullconn|backlog|retries|(server \S+|default-server) (maxconn|minconn|maxqueue|fall|rise))$/;

/** HAProxy parses these with atol, and does not warn about characters after the digits (2.6.12). */
export const haproxyCounts: ValueKind = {
  isOf: (name) => COUNTS.test(name),
  takes: /^\d+$/,
  expected: 'a whole number without a unit',
  otherwise: (setting) => ({ takes: `${leadingNumber(setting)}` }),
};

function isRefused({ name, value }: ParsedSetting): boolean {
  const isAnyValue = value === '' || value === 'no' || value.includes('$');
  return !isAnyValue && COUNTS.test(name) && !haproxyCounts.takes.test(value);
}

/**
 * The effective settings of a proxy, including inherited ones, with its name prefixed to each
 * section.
 */
export function settingsIn(
  { name: section, clients, servers }: Service,
  settingsOf: (section: string) => Settings,
): Settings {
  const of = (one: string | undefined) => (one === undefined ? [] : settingsOf(one));
  const behind = of(servers);
  const own =
    clients === servers
      ? lastOfEach(behind)
      : joined(
          lastOfEach(of(clients)).filter(({ name }) => !isBackendSetting(name)),
          lastOfEach(behind).filter(({ name }) => !isFrontendSetting(name)),
        );
  const isLed = clients !== undefined && servers !== undefined;
  return [...withOneCheckRequest(own), ...serverSettings(behind)]
    .filter(({ name }) => !(isLed && name === 'default_backend'))
    .map((one) => ({ ...one, section: `${section}${one.section}` }));
}

/** Groups of mutually exclusive options. A later option replaces an earlier one. */
const EXCLUSIVE_OPTIONS = [
  /^option (http-keep-alive|http-server-close|httpclose|forceclose|http-tunnel)$/,
  /^option (httpchk|smtpchk|ssl-hello-chk|.+-check)$/,
  /^option (httplog|httpslog|tcplog)$/,
];

/** HAProxy's default connection mode. */
const KEPT_ALIVE = 'option http-keep-alive';

/** Repeating one of these with the same value has no effect. */
const IDEMPOTENT = /^(log |errorfile$)/;

/** The effective lines of a proxy, without its servers. `no option ...` unsets an option. */
function lastOfEach(settings: Settings): Settings {
  const found = new Map<string, ParsedSetting>();
  for (const [index, setting] of settings.entries()) {
    const { name, value, adds } = setting;
    if (SERVER_LINE.test(name)) continue;
    const one = { ...setting, section: '' };
    if (adds) {
      found.set(IDEMPOTENT.test(name) ? `${name} ${value}` : `${name} ${index}`, one);
      continue;
    }
    const group = EXCLUSIVE_OPTIONS.find((names) => names.test(name));
    const isNo = name.startsWith('option ') && value === 'no';
    const isBack = isNo || name === KEPT_ALIVE;
    for (const other of isNo ? [name] : found.keys()) {
      if (other === name || group?.test(other)) found.delete(other);
    }
    if (!isBack) found.set(name, one);
  }
  return [...found.values()];
}

/**
 * These apply if either the frontend or the backend sets them, and the backend's value wins
 * (manual, 4.2).
 */
const EITHER_SIDE = /^option (forwardfor|originalto|http-server-close)$/;

/**
 * Merges a frontend and its backend. A setting that only one has, or that differs, is labelled with
 * its side.
 */
function joined(clients: Settings, servers: Settings): Settings {
  if (clients.length === 0 || servers.length === 0) return [...clients, ...servers];
  const half = (all: Settings, others: Settings, isFor: typeof isFrontendSetting, name: string) =>
    all.map((one) => {
      const same = others.some((other) => other.name === one.name && other.value === one.value);
      return one.adds || same || isFor(one.name) || EITHER_SIDE.test(one.name)
        ? one
        : { ...one, section: ` (${name})` };
    });
  const behind = half(servers, clients, isBackendSetting, 'backend');
  const before = half(clients, servers, isFrontendSetting, 'frontend').filter(
    (one) =>
      !behind.some(
        (other) =>
          other.name === one.name &&
          other.section === '' &&
          one.section === '' &&
          (!one.adds || (IDEMPOTENT.test(one.name) && other.value === one.value)),
      ),
  );
  return [...before, ...behind];
}

/**
 * The settings of a proxy's servers. Flags (`backup`) are listed per server. An option with a value
 * is one setting for all servers, which names those that differ.
 */
function serverSettings(settings: Settings): Settings {
  const servers = [...serversIn(settings)];
  // A server-template will create servers with these options.
  if (servers.length === 0) {
    return settings.filter(({ name }) => name.startsWith('default-server ')).map(withoutSection);
  }
  const addresses = settings.filter(({ name }) => /^server \S+$/.test(name)).map(withoutSection);
  const flags = servers.flatMap(([name, options]) =>
    [...options]
      .filter(([option]) => SERVER_FLAGS.has(option))
      .map(([option, setting]) => ({
        ...withoutSection(setting),
        name: `server ${name} ${option}`,
      })),
  );
  const valued = new Set(
    servers.flatMap(([, options]) => [...options.keys()].filter((one) => !SERVER_FLAGS.has(one))),
  );
  return [
    ...addresses,
    ...flags,
    ...[...valued].flatMap((option) => optionOfAllServers(option, servers)),
  ];
}

const withoutSection = (setting: ParsedSetting): ParsedSetting => ({ ...setting, section: '' });

/**
 * One option of all servers: the common value, or a list of the servers that do not use HAProxy's
 * default.
 */
function optionOfAllServers(
  option: string,
  servers: readonly (readonly [string, Server])[],
): Settings {
  const name = `server ${option}`;
  const first = servers.flatMap(([, options]) => options.get(option) ?? [])[0];
  if (first === undefined) return [];
  const byDefault = defaultOf(name);
  const values = servers.map(([server, options]) => ({
    server,
    value: options.get(option)?.value ?? byDefault,
  }));
  const isOne = values.every(({ value }) => value === first.value);
  const others = values
    .filter(({ value }) => value !== byDefault)
    .map(({ server, value }) => `${server} ${value}`);
  return [{ ...withoutSection(first), name, value: isOne ? first.value : others.join(', ') }];
}

let defaults: ReadonlyMap<string, string> | undefined;

function defaultOf(setting: string): string | undefined {
  defaults ??= new Map(
    readHaproxy(edgeDefaults()).settings.map(({ name, value }) => [name, value]),
  );
  return defaults.get(setting);
}

/**
 * The side of a proxy that each setting applies to, from the keyword matrix in HAProxy's manual
 * (4.1). A frontend ignores backend settings, such as those inherited from `defaults`, and vice
 * versa.
 */
const FRONTEND_SETTINGS = [
  'backlog',
  'bind',
  'capture .+',
  'capture',
  'clitcpka-.+',
  'declare',
  'default_backend',
  'error-log-format',
  'log-format',
  'log-format-sd',
  'maxconn',
  'monitor',
  'monitor-.+',
  'rate-limit',
  'timeout client',
  'timeout client-fin',
  'unique-id-.+',
  'use_backend',
  ...['accept-invalid-http-request', 'clitcpka', 'contstats', 'disable-h2-upgrade'].map(option),
  ...['dontlog-normal', 'dontlognull', 'h1-case-adjust-bogus-client', 'socket-stats'].map(option),
  ...['http-ignore-probes', 'http-use-proxy-header', 'httplog', 'httpslog'].map(option),
  ...['log-separate-errors', 'logasap', 'tcp-smart-accept', 'idle-close-on-response'].map(option),
];

const BACKEND_SETTINGS = [
  'balance',
  'cookie',
  'default-server .+',
  'server .+',
  'dispatch',
  'external-check',
  'force-persist',
  'ignore-persist',
  'persist',
  'fullconn',
  'hash-.+',
  'http-check',
  'http-reuse',
  'http-send-name-header',
  'load-server-state-from-file',
  'retries',
  'retry-on',
  'max-keep-alive-queue',
  'max-session-srv-conns',
  'server-state-file-name',
  'source',
  'srvtcpka-.+',
  'stick',
  'tcp-check',
  'tcp-response',
  'transparent',
  'use-fcgi-app',
  'use-server',
  'timeout (check|connect|queue|server|server-fin|tunnel)',
  ...['abortonclose', 'accept-invalid-http-response', 'allbackups', 'checkcache'].map(option),
  ...['h1-case-adjust-bogus-server', 'http-pretend-keepalive', 'httpchk', '.+-check'].map(option),
  ...['log-health-checks', 'persist', 'prefer-last-server', 'redispatch', 'smtpchk'].map(option),
  ...['srvtcpka', 'ssl-hello-chk', 'tcp-smart-connect', 'transparent'].map(option),
];

function option(name: string): string {
  return `option ${name}`;
}

const any = (names: readonly string[]): RegExp => new RegExp(`^(?:${names.join('|')})$`);

const isFrontendSetting = (name: string): boolean => CLIENTS.test(name);
const isBackendSetting = (name: string): boolean => SERVERS.test(name);

const CLIENTS = any(FRONTEND_SETTINGS);
const SERVERS = any(BACKEND_SETTINGS);

/** A listener with its servers: a `listen` section, or a frontend and its backend. */
interface Service {
  /** `listen web`. */
  readonly name: string;
  /** The section that clients connect to. Absent for a backend that several frontends share. */
  readonly clients?: string;
  /** The section that has the servers. */
  readonly servers?: string;
  /** Whether it is the stats page that the harness polls. It serves no users. */
  readonly isStatus?: true;
}

const STATUS = 'stats';

/**
 * The name of the proxy on each port in a run. The user's proxy names often contain host-specific
 * numbers.
 */
const NAME_BY_PORT: Readonly<Record<string, string>> = {
  80: 'web',
  3306: 'database',
  5000: 'keystone',
  [STATS_PORT]: STATUS,
};

/** Every proxy of a file, once. */
function servicesIn(
  { begins }: HaproxyReading,
  settingsOf: (section: string) => readonly ParsedSetting[],
): readonly Service[] {
  const sections = [...begins.keys()].filter((one) => /^(frontend|listen|backend) /.test(one));
  const leads = new Map(
    sections
      .filter((section) => !section.startsWith('backend '))
      .map((section) => [section, backendsOf(settingsOf(section))]),
  );
  const all = [...leads.values()].flatMap(({ byRule, byDefault = [] }) => [
    ...byRule,
    ...byDefault,
  ]);
  const isAlone = (backend: string) => all.filter((one) => one === backend).length === 1;
  const own = new Map(
    [...leads].flatMap(([section, { byDefault = [] }]) => {
      const [backend] = byDefault;
      return section.startsWith('frontend ') &&
        backend !== undefined &&
        begins.has(backend) &&
        isAlone(backend)
        ? [[section, backend] as const]
        : [];
    }),
  );
  const joined = new Set(own.values());
  const called = [...leads.keys()].map((section) => nameByPort(settingsOf(section)));
  return sections
    .filter((section) => !joined.has(section))
    .map((section): Service => {
      if (section.startsWith('backend ')) return { name: section, servers: section };
      const backend = section.startsWith('listen ') ? section : own.get(section);
      const usual = nameByPort(settingsOf(section));
      const isOne = called.filter((one) => one === usual).length === 1;
      const [kind, name] = (backend ?? section).split(/ (.*)/s);
      return {
        name: `${kind === 'backend' ? 'listen' : kind} ${(isOne && usual) || name}`,
        clients: section,
        ...(backend === undefined ? {} : { servers: backend }),
        ...(usual === STATUS && { isStatus: true }),
      };
    });
}

const nameByPort = (settings: readonly ParsedSetting[]): string | undefined =>
  settings.flatMap((one) => (one.name === 'bind' ? (NAME_BY_PORT[portOf(one)] ?? []) : []))[0];

interface Backends {
  readonly byRule: readonly string[];
  /** The last default_backend wins. */
  readonly byDefault?: readonly string[];
}

function backendsOf(settings: readonly ParsedSetting[]): Backends {
  const of = (name: string) =>
    settings
      .filter((one) => one.name === name)
      .map(({ value }) => `backend ${value.split(' ')[0]}`);
  return { byRule: of('use_backend'), byDefault: of('default_backend').slice(-1) };
}
