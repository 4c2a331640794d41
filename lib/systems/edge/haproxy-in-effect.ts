import type { FoundSetting, Reading, Texts } from '../../core/found-setting.ts';
import { withOneCheckRequest } from './check-requests.ts';
import { SERVER_FLAGS } from './haproxy-words.ts';
import { ownDefaults } from './own-defaults.ts';
import { proxySettings, type Server, serversIn } from './proxy-settings.ts';
import { isForClients, isForServers } from './proxy-sides.ts';
import { readHaproxy } from './read-haproxy.ts';
import { type Service, servicesIn } from './services.ts';
import { haproxyValues } from './value-kinds.ts';

type Settings = readonly FoundSetting[];

/**
 * What each proxy and each server of haproxy.cfg has in the end, wherever that is said: by itself, by its `defaults`, by
 * `default-server`. A number that HAProxy refuses or misreads stays where it is written, so that a caveat can name it.
 */
export function readHaproxyInEffect(texts: Texts): Reading {
  const reading = readHaproxy(texts);
  const refused = new Set(reading.settings.filter(isRefused));
  // A server without it would seem to have what HAProxy takes by itself.
  const isHad = (one: FoundSetting) => OF_SERVER.test(one.name);
  const taken = reading.settings.filter((one) => !refused.has(one) || isHad(one));
  const settingsOf = proxySettings({ ...reading, settings: taken });
  const said = proxySettings({ ...reading, settings: taken, inherits: new Map() });
  return {
    settings: [
      ...taken.filter(({ section }) => !/^(defaults|frontend|listen|backend)\b/.test(section)),
      ...servicesIn(reading, settingsOf).flatMap((one) =>
        settingsIn(one, one.isStatus ? said : settingsOf),
      ),
      ...refused,
    ],
    notUnderstood: reading.notUnderstood,
  };
}

const OF_SERVER = /^(default-)?server /;

function isRefused({ name, value }: FoundSetting): boolean {
  const isAnyValue = value === '' || value === 'no' || value.includes('$');
  return (
    !isAnyValue && haproxyValues.find(({ isOf }) => isOf(name, ''))?.takes.test(value) === false
  );
}

/** What a proxy has in the end, of its own and of its defaults, with its name before each section. */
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
          lastOfEach(of(clients)).filter(({ name }) => !isForServers(name)),
          lastOfEach(behind).filter(({ name }) => !isForClients(name)),
        );
  const isLed = clients !== undefined && servers !== undefined;
  return [...withOneCheckRequest(own), ...ofServers(behind)]
    .filter(({ name }) => !(isLed && name === 'default_backend'))
    .map((one) => ({ ...one, section: `${section}${one.section}` }));
}

/** Of these a proxy has one: each takes the place of those before it. */
const ONE_OF = [
  /^option (http-keep-alive|http-server-close|httpclose|forceclose|http-tunnel)$/,
  /^option (httpchk|smtpchk|ssl-hello-chk|.+-check)$/,
  /^option (httplog|httpslog|tcplog)$/,
];

/** What HAProxy does with connections unless it is told one of the others. */
const KEPT_ALIVE = 'option http-keep-alive';

/** Said again, these say nothing more. */
const IS_SET = /^(log |errorfile$)/;

/** What counts of the lines of a proxy, but for its servers; `no option ...` takes one back. */
function lastOfEach(settings: Settings): Settings {
  const found = new Map<string, FoundSetting>();
  for (const [index, setting] of settings.entries()) {
    const { name, value, adds } = setting;
    if (OF_SERVER.test(name)) continue;
    const one = { ...setting, section: '' };
    if (adds) {
      found.set(IS_SET.test(name) ? `${name} ${value}` : `${name} ${index}`, one);
      continue;
    }
    const group = ONE_OF.find((names) => names.test(name));
    const isNo = name.startsWith('option ') && value === 'no';
    const isBack = isNo || name === KEPT_ALIVE;
    for (const other of isNo ? [name] : found.keys()) {
      if (other === name || group?.test(other)) found.delete(other);
    }
    if (!isBack) found.set(name, one);
  }
  return [...found.values()];
}

/** It is enough that one half has them, and what a backend says of them counts (manual, 4.2). */
const EITHER = /^option (forwardfor|originalto|http-server-close)$/;

/** Both halves of a proxy as one, and what only one of them has, or has otherwise, by itself. */
function joined(clients: Settings, servers: Settings): Settings {
  if (clients.length === 0 || servers.length === 0) return [...clients, ...servers];
  const half = (all: Settings, others: Settings, isFor: typeof isForClients, name: string) =>
    all.map((one) => {
      const same = others.some((other) => other.name === one.name && other.value === one.value);
      return one.adds || same || isFor(one.name) || EITHER.test(one.name)
        ? one
        : { ...one, section: ` (${name})` };
    });
  const behind = half(servers, clients, isForServers, 'backend');
  const before = half(clients, servers, isForClients, 'frontend').filter(
    (one) =>
      !behind.some(
        (other) =>
          other.name === one.name &&
          other.section === '' &&
          one.section === '' &&
          (!one.adds || (IS_SET.test(one.name) && other.value === one.value)),
      ),
  );
  return [...before, ...behind];
}

/**
 * Servers one by one, with what they have without a value (`backup`). An option with a value is one setting of all of
 * them, in which those that have another one are named.
 */
function ofServers(settings: Settings): Settings {
  const servers = [...serversIn(settings)];
  // A template makes servers of them later.
  if (servers.length === 0) {
    return settings.filter(({ name }) => name.startsWith('default-server ')).map(here);
  }
  const addresses = settings.filter(({ name }) => /^server \S+$/.test(name)).map(here);
  const flags = servers.flatMap(([name, options]) =>
    [...options]
      .filter(([option]) => SERVER_FLAGS.has(option))
      .map(([option, setting]) => ({ ...here(setting), name: `server ${name} ${option}` })),
  );
  const valued = new Set(
    servers.flatMap(([, options]) => [...options.keys()].filter((one) => !SERVER_FLAGS.has(one))),
  );
  return [...addresses, ...flags, ...[...valued].flatMap((option) => ofAll(option, servers))];
}

const here = (setting: FoundSetting): FoundSetting => ({ ...setting, section: '' });

/** The same by each of them, or by name of those that have another one than HAProxy takes by itself. */
function ofAll(option: string, servers: readonly (readonly [string, Server])[]): Settings {
  const name = `server ${option}`;
  const first = servers.flatMap(([, options]) => options.get(option) ?? [])[0];
  if (first === undefined) return [];
  const byDefault = DEFAULTS.get(name);
  const values = servers.map(([server, options]) => ({
    server,
    value: options.get(option)?.value ?? byDefault,
  }));
  const isOne = values.every(({ value }) => value === first.value);
  const others = values
    .filter(({ value }) => value !== byDefault)
    .map(({ server, value }) => `${server} ${value}`);
  return [{ ...here(first), name, value: isOne ? first.value : others.join(', ') }];
}

const DEFAULTS: ReadonlyMap<string, string> = new Map(
  readHaproxy(ownDefaults).settings.map(({ name, value }) => [name, value]),
);
