import type { ForAll } from '../../core/file-kind.ts';
import type { FoundSetting, Texts } from '../../core/found-setting.ts';
import { takenLines } from './haproxy-conditions.ts';
import { counterparts, type Listener, listenersIn } from './listeners.ts';
import { type HaproxyReading, readHaproxy } from './read-haproxy.ts';
import { withoutRepeated } from './repeated-times.ts';
import { type NewLine, newLinesOf, type Service } from './translate-listener.ts';

const FILE = 'haproxy.cfg';
/** Names are looked up by rules as well; servers of a run are known without. */
const RESOLVES = /\bdo-resolve\(|\bhttpclient\.resolvers/;

const LEFT_OUT = 'left out: no proxy of a run leads there';

/**
 * haproxy.cfg of a site, with the servers of a run. Each of its proxies leads to what does the same here, known by port or
 * name; the n-th server becomes our n-th, and keeps its options. Proxies of what a run does not have are left out, and
 * what a run needs beside them is added at the end. A file that says no other servers and addresses than the scenario's
 * own stays as it is.
 */
export const translateHaproxy = (
  text: string,
  own: Texts,
  _given?: Texts,
  other?: string,
): ForAll => translateTaken(withoutRepeated(takenLines(text).text, other), own, other);

function translateTaken(text: string, own: Texts, before: string | undefined): ForAll {
  const given = readHaproxy(new Map([[FILE, text]]));
  const meant = readHaproxy(own);
  const known = new Set(meant.settings.flatMap(placesIn));
  const places = given.settings.flatMap(placesIn);
  const isOurs = places.includes(STATUS_PAGE) && places.every((place) => known.has(place));
  if (isOurs) return { text, changed: [], missing: [] };

  const other = before === undefined ? undefined : readHaproxy(new Map([[FILE, before]]));
  const ours = listenersIn(meant);
  const pairs = counterparts(ours, listenersIn(given), other && listenersIn(other));
  const kept = new Set(
    [...pairs.values()].flatMap(({ section, backends }) => [section, ...backends]),
  );
  // A backend without servers asks nobody, and others may name it: a page, or a table.
  const withServers = new Set(
    given.settings.filter(({ name }) => name.startsWith('server ')).map(({ section }) => section),
  );
  const isHarmless = (section: string) =>
    section.startsWith('backend ') && !withServers.has(section);
  const dropped = [...given.begins].filter(
    ([section]) =>
      (/^(frontend|listen|backend|peers) /.test(section) ||
        (section.startsWith('resolvers ') && !RESOLVES.test(text))) &&
      !kept.has(section) &&
      !isHarmless(section),
  );
  const ownText = own.get(FILE) ?? '';
  const lines = text.split('\n');
  const services = [...pairs].map(([to, from]) => ({ from, to: serviceOf(to, meant, ownText) }));
  const news = [
    ...logsOf(given, meant),
    ...filesOf(given),
    ...limitsOf(given),
    ...usersOf(given),
    ...services.flatMap(({ from, to }) => newLinesOf(from, given.settings, to, lines)),
  ];
  for (const { line, becomes } of news) lines[line - 1] = becomes.join('\n');
  // Whether a site's HAProxy logs says nothing either.
  const global = given.begins.get('global');
  const [log] = logsIn(meant);
  if (global !== undefined && log !== undefined && logsIn(given).length === 0) {
    lines[global - 1] += `\n    ${log.name} ${log.value}`;
  }
  const extents = extentsIn(given, text);
  for (const [section] of dropped) {
    const { from, to } = extents.get(section) ?? NOWHERE;
    lines.fill('', from, to);
  }
  const added = ours.filter((one) => !pairs.has(one));
  return {
    text: [...lines, ...added.flatMap((one) => textOf(one, meant, ownText))].join('\n'),
    changed: [...news.flatMap(toldOf), ...dropped.map(droppedOf)].toSorted(
      (one, other) => one.line - other.line,
    ),
    missing: given.settings
      .filter(({ name }) => /^(lua-load|external-check$)/.test(name))
      .map(({ line, name, value }) => ({ line, what: `${name} ${value}` })),
  };
}

/** What keepalived's check and the harness ask. */
const STATUS_PAGE = 'bind *:8404';

/** What a setting says of where something is. */
function placesIn({ name, value }: FoundSetting): readonly string[] {
  if (name === 'bind') return [`bind ${value.split(' ')[0]}`];
  return /^server \S+$/.test(name) ? [`${name} ${value}`] : [];
}

function toldOf({ line, key, value, becomes: [first] }: NewLine): ForAll['changed'] {
  const words = first?.trim().replace(`${key} `, '');
  if (words === value) return [];
  return [{ line, key, value, ...(words === undefined ? {} : { becomes: words }) }];
}

function droppedOf([section, line]: readonly [string, number]): ForAll['changed'][number] {
  const [key = '', value = ''] = section.split(' ');
  return { line, key, value, becomes: LEFT_OUT };
}

function serviceOf(
  { section, binds, backends }: Listener,
  { settings }: HaproxyReading,
  text: string,
): Service {
  const behind = settings.filter((one) => backends.includes(one.section));
  const firstOf = (name: RegExp) => behind.find((one) => name.test(one.name))?.value;
  const tells = settings.find(
    (one) => one.section === section && one.name === 'http-after-response',
  );
  return {
    bind: binds[0]?.value ?? '',
    servers: behind
      .filter((one) => one.section === backends[0] && /^server \S+$/.test(one.name))
      .map(({ name, value }) => `${name.slice('server '.length)} ${value}`),
    checkPort: firstOf(/^(default-server|server \S+) port$/),
    httpCheck: firstOf(/^option httpchk$/),
    tells: tells && text.split('\n')[tells.line - 1]?.trim(),
  };
}

const logsIn = ({ settings }: HaproxyReading): readonly FoundSetting[] =>
  settings.filter(({ section, name }) => section === 'global' && name.startsWith('log '));

/** Where a process logs to is the machine's. */
function logsOf(given: HaproxyReading, meant: HaproxyReading): readonly NewLine[] {
  const [ours] = logsIn(meant);
  return logsIn(given).map(({ line, name, value }, index) => ({
    ...{ line, key: 'log', value: `${name.slice('log '.length)} ${value}` },
    becomes: index === 0 && ours !== undefined ? [`    ${ours.name} ${ours.value}`] : [],
  }));
}

/** Files that lie on the machines that they were written for. */
const filesOf = ({ settings }: HaproxyReading): readonly NewLine[] =>
  settings
    .filter(
      ({ name, value }) =>
        /^(errorfiles|server-state-file|load-server-state-from-file)$/.test(name) ||
        (name === 'errorfile' && !OF_PACKAGE.test(value)) ||
        /\bmap(_\w+)?\(/.test(value),
    )
    .map(({ line, name, value }) => ({ line, key: name, value, becomes: [] }));

/** Those that come with HAProxy. */
const OF_PACKAGE = / \/etc\/haproxy\/errors\/(400|403|408|500|502|503|504)\.http$/;

/** More connections than machines of a run may open files for: HAProxy would not start. */
const MOST_CONNECTIONS = 9_000;

const SOCKET = '/run/haproxy/admin.sock';

/** Who HAProxy is on a machine, how it is started there, where its files lie, and TLS: nobody comes by it in a run. */
const OF_MACHINE =
  /^(user|group|uid|gid|chroot|pidfile|daemon|log-send-hostname|ca-base|crt-base|ssl-.+|tune\.ssl\..+)$/;

/** What a process has of its machine, and where its administrators ask. */
const usersOf = ({ settings }: HaproxyReading): readonly NewLine[] =>
  settings
    .filter(({ section }) => section === 'global')
    .flatMap(({ line, name, value }): readonly NewLine[] => {
      if (OF_MACHINE.test(name)) return [{ line, key: name, value, becomes: [] }];
      if (name !== 'stats socket') return [];
      const more = value.replace(/^\S+/, '').replaceAll(/ (user|group) \S+/g, '');
      return [{ line, key: name, value, becomes: [`    ${name} ${SOCKET}${more}`] }];
    });

const limitsOf = ({ settings }: HaproxyReading): readonly NewLine[] =>
  settings
    .filter(
      ({ section, name, value }) =>
        section === 'global' &&
        (name === 'ulimit-n' || (name === 'maxconn' && Number(value) > MOST_CONNECTIONS)),
    )
    .map(({ line, name, value }) => ({
      ...{ line, key: name, value },
      becomes: name === 'maxconn' ? [`    maxconn ${MOST_CONNECTIONS}`] : [],
    }));

/** Lines from 0, without the last. */
interface Extent {
  readonly from: number;
  readonly to: number;
}

const NOWHERE: Extent = { from: 0, to: 0 };

/** The lines of each section. */
function extentsIn({ begins }: HaproxyReading, text: string): ReadonlyMap<string, Extent> {
  const inOrder = [...begins].toSorted(([, one], [, other]) => one - other);
  const end = text.split('\n').length;
  return new Map(
    inOrder.map(([section, line], index) => [
      section,
      { from: line - 1, to: (inOrder[index + 1]?.[1] ?? end + 1) - 1 },
    ]),
  );
}

/** The scenario's own text of a proxy and of what is behind it, whatever the site's defaults are. */
function textOf(
  { section, backends, isTcp }: Listener,
  reading: HaproxyReading,
  text: string,
): readonly string[] {
  const extents = extentsIn(reading, text);
  return [...new Set([section, ...backends])].flatMap((one) => {
    const { from, to } = extents.get(one) ?? NOWHERE;
    const [head = '', ...body] = text.split('\n').slice(from, to);
    const says = body.some((line) => /^\s*mode\s/.test(line));
    return [head, ...(says ? [] : [`    mode ${isTcp ? 'tcp' : 'http'}`]), ...body];
  });
}
