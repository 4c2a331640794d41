import { z } from 'zod';
import { topologies } from '../../../clusters/built-in/index.ts';
import type { Recipe } from '../../../core/schema/recipe.ts';
import { faults, steps } from '../../../faults/index.ts';
import type { AnyFault } from '../../../model/scenario/fault.ts';
import type { Workload } from '../../../model/scenario/workload.ts';
import { workloads } from '../../../workloads/index.ts';
import { loadOptions } from '../../../workloads/load.ts';

const HEAD = `# Scenario settings

This page lists every topology, workload, fault and step, with its settings and their defaults.
[Scenario files](scenario-files.md) describes the structure of a file, and how to write durations and folders.

Settings in **bold** are required. The defaults are the same in files and in TypeScript. A default folder such as
fixtures/galera is part of Blackstart. The page is generated from the schemas, and a test keeps it up to date.`;

const TOPOLOGIES_HEAD = `\`overlays\` is a list of folders with [your own files](systems/README.md#your-own-files), by default none. \`version\`
chooses one of the [tested versions](tested-versions.md), and \`image\` [your own image](../guides/versions.md#use-your-own-image).`;

const FAULTS_HEAD = `A fault affects either the services of its [target](scenario-files.md#targets), or the whole machines.
[Faults](faults.md) says how they work, and where they differ from real failures. \`lasts\` is the
duration of a fault.`;

/** What each fault and step does, in lines that fit the page. */
const FAULTS: Readonly<Record<string, string>> = {
  kill: `Sends SIGKILL to the services, and starts them again later. Peers see their connections close at once, and the page
cache survives.`,
  crash: `Sends SIGKILL to one program inside the services, such as a single daemon. The service's own supervisor is expected to
[restart it](measures-recovery.md#restarts).`,
  stop: 'Stops the services cleanly, as an operator does before maintenance, and starts them again later.',
  restart: 'Stops the services cleanly and starts them again at once, like `systemctl restart`.',
  pause: `Freezes the processes of the services, or [one program](faults.md#one-program-of-a-service) in them. Their connections stay
open, but nothing responds.`,
  'power-cycle': `Cuts the power of the machines, and turns it on again later. Peers receive no FIN or RST, and
[data that was not flushed](faults.md#power-cuts-and-the-drive-cache) can be lost.`,
  reboot:
    'Shuts the machines down cleanly, and starts them again later. The disks are unmounted first, so no data is lost.',
  partition: `Silently drops the packets between machines. By default, the targets are cut off from the other machines in both
directions, and the clients still reach every machine.`,
  'bmc-unreachable': `Drops all packets for the [BMCs](../guides/fencing.md) of the machines. The machines keep running, and cannot be fenced.`,
  unplug: `Pulls the network cable of the machines: all of their traffic is dropped, including ARP and the traffic of clients.
Their processes keep running, and no RST is sent.`,
  degrade: `Delays, loses, duplicates, reorders, corrupts or throttles the outgoing packets of the machines, like tc-netem(8).
Set at least one of \`delayMs\`, \`loss\`, \`duplicate\`, \`corrupt\` and \`kbitPerSecond\`.`,
  reset: `Answers every TCP segment to or from the client port of the services with RST, like a firewall that resets connections.
Other ports, such as Galera's replication port, are not affected: use \`reset-peers\` for those.`,
  'reset-peers': `Resets every TCP connection between the targets and the other machines, also idle ones, and refuses new ones meanwhile.
Clients are not affected. Checking that the connections are gone adds some tens of milliseconds to \`lasts\`.
The run is \`unknown\` unless a connection has been open for 200 ms, because a short one ends by itself.`,
  'link-down': `Takes the network interfaces of the machines down, and up again with their routes. Unlike with \`unplug\`, their own
programs notice at once: a send fails, and keepalived enters the FAULT state.`,
  dns: `Makes lookups of the **targets' names** fail on all other machines. Target \`all\` for an outage of the whole
[name server](faults.md#names-and-addresses).`,
  replace: `Cuts the power of the machines permanently, and starts [new ones](faults.md#lost-disks-and-new-machines) in their place.
A new machine keeps the name of the old one in targets and reports.`,
  'disk-wipe': `Cuts the power of the machines, erases their data, and turns them on again. They keep their names, addresses and
configuration files.`,
  'file-damage': `Shuts the machines down cleanly, [damages one data file](faults.md#damaged-files) on each, and starts them again later. The
cluster may repair or reject such a node, and must not serve wrong data.`,
  exec: 'Runs a command or a script in each targeted service. Set `command` or `script`.',
  wait: 'Waits until each targeted service is in a state, or until a command succeeds in it. The command runs once a second.',
  'start-service': 'Starts the services. It does not wait until they are ready.',
  'stop-service': `Stops the services cleanly, and leaves them stopped. A Compose service is killed after its \`stop_grace_period\`.`,
  load: 'Starts, stops or [changes a workload](../guides/load.md). It needs no target.',
  apply:
    '[Applies a revision](steps.md#apply) of a Compose or Ansible project to the running cluster.',
  playbook: 'Runs [a playbook](steps.md#playbooks) of an Ansible project on the targeted machines.',
  write:
    'Writes new records in bulk, so that [a node that is down misses a lot](../guides/data.md#a-node-misses-a-lot). It needs no target.',
  join: '[Starts](steps.md#join) hosts or services that were held back. It does not wait until they are ready.',
  retire:
    '[Retires](steps.md#retire) the services: stops them permanently, and no longer counts them as members.',
  'move-disk': `Moves the data of the machine \`from\` to the target, whose own data is lost. The services of both must be stopped.`,
  'clock-skew': `Makes the wall clock of the machines jump or drift, and corrects it later; set \`jumpMs\`, \`drift\` or both. Monotonic
clocks do not change, and neither does the time of programs that bypass the C library, such as Go programs.`,
  'disk-full': `Fills the disk of the machines, so that writes fail with ENOSPC while reads still work. Healing frees the space. A
service that has exited [may stay down](measures-recovery.md#restarts).`,
  'disk-read-only':
    'Makes the file system of the machines read-only, so that writes fail with EROFS. Healing reboots the machines.',
  'disk-slow':
    'Adds latency to the disk of the machines, or limits its throughput. Set `delayMs`, `kibPerSecond` or both.',
  'disk-stall': `Makes the disk of the machines stop responding, as during a controller reset. No request fails, and all of them
complete when the stall ends.`,
  'disk-error': `Makes requests to the disk of the machines fail with EIO. Healing reboots a machine whose file system no longer accepts
writes. A service that has exited [may stay down](measures-recovery.md#restarts).`,
  'cpu-starve': 'Limits the CPU time of the services, like a noisy neighbour or CPU steal.',
  'memory-squeeze':
    'Limits the memory of the services. A service that needs more is killed, and [may stay down](measures-recovery.md#restarts).',
  upgrade:
    'Replaces the image of one machine after another, and keeps the data. See [upgrades](../guides/versions.md#test-an-upgrade).',
  none: 'Does nothing, and proves that the same processes run before and after. Use it for a control run.',
};

/** Generates the documentation page of every topology, workload and fault with its settings. */
export function settingsPage(): string {
  const common = rowsIn(loadOptions);
  const parts = [
    HEAD,
    '## Topologies',
    TOPOLOGIES_HEAD,
    ...topologies.flatMap(({ word, options }) => [`### ${word}`, ...settings(rowsIn(options))]),
    '## Workloads',
    'Every workload has these settings:',
    ...settings(common),
    'Their defaults for each workload are:',
    loadDefaults(),
    'With `url`, `requests` has the `on`, `ratePerSecond` and `clients` of `tcp`. With `address`, `on` is `pacemaker`.',
    'Galera does not support `register`, so always set its `on`, for example to `redis`.',
    ...workloads.flatMap(({ word, options }) => {
      const own = rowsIn(options).filter(([name]) => !common.some(([other]) => other === name));
      return own.length === 0 ? [] : [`### ${word}`, ...settings(own)];
    }),
    '## Faults',
    FAULTS_HEAD,
    ...faults.flatMap(sectionOf),
    '## Steps',
    'A step is an action of an operator. [Steps](steps.md) explains how they are scheduled and judged.',
    ...steps.flatMap(sectionOf),
  ];
  return `${parts.join('\n\n')}\n`;
}

const sectionOf = ({ recipe: { word, options } }: AnyFault): readonly string[] => [
  `### ${word}`,
  effectOf(word),
  ...settings(rowsIn(options)),
];

function effectOf(fault: string): string {
  const effect = FAULTS[fault];
  if (effect === undefined) throw new RangeError(`expected the fault ${fault} in FAULTS`);
  return effect;
}

/** A table of the common settings that each workload has if none is given. */
function loadDefaults(): string {
  const rowOf = ({ word, make }: Recipe<Workload>) => {
    // Only tcp has a required setting.
    const made = make(word === 'tcp' ? { port: 'web:80' } : {});
    const { name, system, ratePerSecond, lanes: clientCount, deadlineMs, timeoutMs } = made;
    const times = [deadlineMs, timeoutMs].map((ms) => `${ms / 1_000} s`);
    return [`\`${name}\``, `\`${system}\``, ratePerSecond, clientCount, ...times];
  };
  const keys = ['on', 'ratePerSecond', 'clients', 'deadlineMs', 'timeoutMs'];
  return markdownTable(
    ['workload and `name`', ...keys.map((one) => `\`${one}\``)],
    workloads.map(rowOf),
  );
}

const rowsIn = (options: z.ZodType) => rowsOf(z.toJSONSchema(options, { io: 'input' }), '');

/** The descriptions of the settings that the head of a chapter explains for all its sections. */
const EXPLAINED =
  /^(?:How long it lasts|Folders whose .* config|The version of .*\)|Your own image, built .*)\.$/;

/** A table of a section's own settings, and a sentence that names the others. */
function settings(rows: readonly Row[]): readonly string[] {
  const own = rows.filter((row) => !EXPLAINED.test(String(row.at(-1))));
  const others = rows.filter((row) => !own.includes(row)).map(([name]) => name);
  const names = new Intl.ListFormat('en-GB').format(others.map(String));
  if (own.length === 0) return [`It takes ${names || 'no settings'}.`];
  const table = markdownTable(['setting', 'type', 'default', 'description'], own);
  return names === '' ? [table] : [table, `It also takes ${names}.`];
}

type Property = z.core.JSONSchema._JSONSchema;
type Row = readonly (string | number)[];

/** The sentence of a description that gives the default. Editors show it as part of the text. */
const DEFAULT = / ?Default: (.+?)\.(?= [A-Z]|$)/;

/**
 * The rows of a map of settings. The keys of a nested map follow its own row.
 *
 * @throws RangeError if the description of an optional setting has no default
 */
function rowsOf(
  { properties = {}, required = [] }: Exclude<Property, boolean>,
  prefix: string,
): readonly Row[] {
  return Object.entries(properties).flatMap(([key, property]) => {
    if (typeof property === 'boolean') return [];
    const name = `${prefix}${key}`;
    const { description = '' } = property;
    const isRequired = required.includes(key);
    const byDefault = isRequired ? '–' : DEFAULT.exec(description)?.[1];
    if (byDefault === undefined) {
      throw new RangeError(`${name}: expected 'Default: ...' in '${description}'`);
    }
    const row = [
      isRequired ? `**\`${name}\`**` : `\`${name}\``,
      property.properties === undefined ? typeOf(property) : 'map',
      byDefault,
      description.replace(DEFAULT, '').replaceAll('|', '\\|'),
    ];
    return [row, ...rowsOf(property, `${name}.`)];
  });
}

const markdownTable = (head: Row, rows: readonly Row[]): string =>
  [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');

function typeOf(property: Property): string {
  if (typeof property === 'boolean') return 'anything';
  const { anyOf, enum: values, const: only, type, items, properties, title } = property;
  if (title !== undefined) return title;
  if (values !== undefined) return values.map((value) => `\`${value}\``).join(', ');
  if (only !== undefined) return `\`${only}\``;
  if (anyOf?.some((one) => typeof one === 'object' && one.pattern !== undefined)) return 'duration';
  if (anyOf !== undefined) return anyOf.map(typeOf).join(' or ');
  if (type === 'array') return `list: ${[items ?? true].flat().map(typeOf).join(', ')}`;
  if (properties !== undefined) {
    const inner = Object.entries(properties).map(([name, one]) => `\`${name}\`: ${typeOf(one)}`);
    return `map of ${inner.join('; ')}`;
  }
  if (type === 'object') return 'map';
  return (
    [type ?? []]
      .flat()
      .map((one) => words[one] ?? one)
      .join(' or ') || 'anything'
  );
}

const words: Readonly<Record<string, string>> = {
  string: 'text',
  integer: 'whole number',
  boolean: '`true`, `false`',
  null: 'nothing',
};
