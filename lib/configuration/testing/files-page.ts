import { fixtureFolder } from '../../core/package-folder.ts';
import {
  type OwnTexts,
  type Translation,
  translated,
  translationWords,
} from '../apply/translate.ts';
import { fileKinds } from '../file-kinds.ts';
import { identifyFile } from '../read/identify-file.ts';
import { readLayer } from '../read/read-layer.ts';

const HEAD = `# Your configuration files

How [the gate](gate.md#which-files), and \`--config\` of \`run\` and \`up\`, read your deployed configuration files. This page is generated from the code, and a test keeps it up to date.

## Recognized file names

A file is recognized in the folder that you give, below an \`/etc\` in that folder, or in a folder named after the system. The files that it includes are read too. For
[a custom product](../examples/etcd/README.md), the file names in its \`config\` folder are recognized.
`;

const HARMLESS = `## Harmless settings

A change to these settings passes without a run, because they only set the path of a log or a pid file. The gate does not check that this path exists on your machines. A change to an option after the
path, such as the format of nginx's \`access_log\`, is not harmless.
`;

const HOST_SPECIFIC = `## Host-specific lines

The machines of a run have their own addresses, names, logins and folders, so such lines in your files are replaced or left out. A change to one of them is [not judged](gate.md#every-difference-is-judged). It fails
if it makes a product unreachable from other machines, or moves data into memory. The tables below list all such lines in [fixtures/site](../fixtures/site).
\`npx blackstart gate --candidate <folder> --dry-run\` lists those of your files. Pacemaker's have [rules of their own](systems/pacemaker.md#your-own-files).

\`rabbitmq-env.conf\` is not executed. The nodes get the limits and settings from its Erlang arguments (\`+P\`, \`-kernel net_ticktime\`).

Some changes are applied in the runs but are still not judged, because the risk depends on your data or logins: the names of Redis' data files, \`lower_case_table_names\`, mariabackup without a login, a Keystone
cache that is not shared, and an nginx that stops sending \`X-Forwarded-Proto\`.
`;

/** File names that are recognized alone, and names that need a folder. */
const NAMES = [
  ...[
    '*.cnf',
    'mysql/mariadb.conf.d/*.cnf',
    'rabbitmq.conf',
    'rabbitmq-*.conf',
    'rabbitmq-env.conf',
  ],
  ...['rabbitmq.config', 'advanced.config', 'rabbitmq/*.conf', 'redis.conf', 'redis-*.conf'],
  ...['sentinel.conf', 'sentinel-*.conf', 'redis/before-start', 'haproxy.cfg', 'keepalived.conf'],
  ...['nginx.conf', 'ceph.conf', 'memcached.conf', 'memcached-*.conf', 'sysconfig/memcached'],
  ...['keystone.conf', 'keystone.conf.d/*.conf', 'uwsgi.ini'],
  ...['corosync.conf', 'cib.xml', '*.crm'],
];

/**
 * docs/gate-files.md: the system for each file name, and how fixtures/site is translated.
 *
 * @param own the files of a scenario that has every system
 */
export function filesPage(own: OwnTexts): string {
  const layer = readLayer('fixtures/site', fixtureFolder('site'));
  const { translations } = translated('fixtures/site', layer, own);
  const files = [...Map.groupBy(translations, fileOf)].map(([file, all]) => lines(file, all));
  return `${[HEAD, names(), HARMLESS, harmless(), HOST_SPECIFIC, ...files].join('\n')}`;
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
    .map((one) => translationWords(one).slice(`${one.where}: `.length).split(' -> ').map(code))
    .map(([said, becomes]) => `| ${said} | ${becomes} |`);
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
