import { fixtureFolder } from '../../core/package-folder.ts';
import {
  describeTranslation,
  type OwnTexts,
  type Translation,
  translated,
} from '../apply/translate.ts';
import { fileKinds } from '../file-kinds.ts';
import { identifyFile } from '../read/identify-file.ts';
import { readLayer } from '../read/read-layer.ts';

/** File names that are recognized alone, and names that need a folder. */
const NAMES = [
  '*.cnf',
  'mysql/mariadb.conf.d/*.cnf',
  'rabbitmq.conf',
  'rabbitmq-*.conf',
  'rabbitmq-env.conf',
  'rabbitmq.config',
  'advanced.config',
  'rabbitmq/*.conf',
  'redis.conf',
  'redis-*.conf',
  'sentinel.conf',
  'sentinel-*.conf',
  'redis/before-start',
  'haproxy.cfg',
  'keepalived.conf',
  'nginx.conf',
  'ceph.conf',
  'memcached.conf',
  'memcached-*.conf',
  'sysconfig/memcached',
  'keystone.conf',
  'keystone.conf.d/*.conf',
  'uwsgi.ini',
  'corosync.conf',
  'cib.xml',
  '*.crm',
];

/**
 * The text of docs/reference/gate-files.md with new tables: the system for each file name, the
 * harmless settings, and at its end how fixtures/site is translated.
 *
 * @param own the files of a scenario that has every system
 */
export function filesPage(page: string, own: OwnTexts): string {
  const layer = readLayer('fixtures/site', fixtureFolder('site'));
  const { translations } = translated('fixtures/site', layer, own);
  const files = [...Map.groupBy(translations, fileOf)].map(([file, all]) => lines(file, all));
  const [prose = ''] = page.split(/^\| .+ \| in a run \|$/m);
  return withTable(withTable(prose, names()), harmless()) + files.join('\n');
}

/** Replaces the table that has the same header. */
function withTable(page: string, fresh: string): string {
  const [header] = fresh.split('\n');
  const start = page.indexOf(`${header}\n`);
  if (start === -1) throw new RangeError(`the page has no table with the header ${header}`);
  return page.slice(0, start) + fresh + page.slice(page.indexOf('\n\n', start) + 1);
}

function names(): string {
  const systemOf = (name: string) => identifyFile(name.replace('*', 'site'))?.system ?? 'unknown';
  const rows = [...Map.groupBy(NAMES, systemOf)]
    .toSorted(([one], [other]) => one.localeCompare(other))
    .map(([system, all]) => `| ${system} | ${all.map(code).join(', ')} |`);
  return table('system', 'its files', rows);
}

function harmless(): string {
  const rows = fileKinds()
    .filter((kind) => kind.harmless !== undefined)
    .map(({ program, harmless: names = [] }) => `| ${program} | ${names.map(code).join(', ')} |`);
  return table('program', 'settings', rows);
}

const WHERE = /^(.+) line (\d+)$/;
const fileOf = ({ where }: Translation): string => WHERE.exec(where)?.[1] ?? where;
const lineOf = ({ where }: Translation): number => Number(WHERE.exec(where)?.[2]);

/**
 * A table of one file's translated lines, worded as in a dry run. The settings that the harness
 * manages share the last row.
 */
function lines(file: string, all: readonly Translation[]): string {
  const inOrder = all.toSorted((one, other) => lineOf(one) - lineOf(other));
  const left = inOrder.filter(({ becomes }) => becomes === undefined);
  const rows = inOrder
    .filter((one) => !left.includes(one))
    .map((one) => describeTranslation(one).slice(`${one.where}: `.length).split(' -> ').map(code))
    .map(([reported, becomes]) => `| ${reported} | ${becomes} |`);
  const others = left.map(({ setting }) => code(setting)).join(', ');
  return table(
    file,
    'in a run',
    left.length === 0 ? rows : [...rows, `| ${others} | left to the harness |`],
  );
}

const table = (first: string, second: string, rows: readonly string[]): string =>
  `| ${first} | ${second} |\n| --- | --- |\n${rows.join('\n')}\n`;

const code = (text: string): string => `\`${text.replaceAll('|', '\\|')}\``;
