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

const HEAD = `# Your configuration files

This page lists the configuration files that Blackstart recognizes, and the lines that it replaces for a run. It applies
to [the gate](../guides/gate-configuration.md#which-files), and to \`--config\` of \`run\` and \`up\`. The page is generated from the code, and a test
keeps it up to date.

## Recognized file names

A file is recognized in any of these places:

- directly in the folder that you give
- below an \`etc\` folder in that folder
- in a folder named after the system

Included files are read too. For [a custom product](../../examples/etcd/README.md), the file names in its
\`config\` folder are recognized. In the table, \`edge\` is the load balancer.
`;

const HARMLESS = `## Harmless settings

These settings only set the destination of a log or the path of a pid file, so a change to them passes without a run.
The gate does not check that the path exists on your machines. A change to an option after the path is not harmless. An
example is the format of nginx's \`access_log\`.
`;

const HOST_SPECIFIC = `## Host-specific lines

The machines of a run have their own addresses, names, logins and folders. Blackstart therefore replaces such lines in
your files, or leaves them out. A change to such a line is [not judged](../guides/gate-configuration.md#every-difference-is-judged). But the gate
fails the change if it makes a product unreachable from other machines, or if it moves data from the disk into memory.

Some other changes are applied in the runs but are still not judged, because their risk depends on your data or logins:

- the names of the data files of Redis
- \`lower_case_table_names\`
- mariabackup without a login
- a Keystone cache that is not shared
- an nginx that stops sending \`X-Forwarded-Proto\`

\`rabbitmq-env.conf\` is not executed as a script. Blackstart reads the Erlang arguments in it, and gives the nodes those
limits and settings, such as \`+P\` and \`-kernel net_ticktime\`.

Pacemaker's files have [rules of their own](systems/pacemaker.md#your-own-files).

To list the host-specific lines of your own files, run \`blackstart gate --candidate <folder> --dry-run\`. The tables
below show the result for the example deployment in [fixtures/site](../fixtures/site). "Left to the harness" means that
a run ignores your value.
`;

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
 * docs/reference/gate-files.md: the system for each file name, and how fixtures/site is translated.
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
