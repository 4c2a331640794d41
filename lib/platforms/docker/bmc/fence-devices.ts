import type { Element } from '@xmldom/xmldom';
import { shortList } from '../../../core/text/wording.ts';
import { elementsIn, text } from '../../../core/text/xml.ts';
import type { FenceDevice, FencingGap } from '../../../model/cluster/fencing/cluster-manager.ts';
import type { ExecResult } from '../../../model/cluster/service.ts';
import type { CommonPlan } from '../../../model/deployment/plan.ts';
import { BUSYBOX } from '../api/tools.ts';

/** A machine or a container that may have Pacemaker. */
export interface PossibleNode {
  readonly machine: string;
  /** Whether it is known to be a node, so that it must answer. */
  readonly isNode?: boolean;
  exec(command: readonly string[]): Promise<ExecResult>;
}

/**
 * Prints the node's name and the CIB, or nothing without Pacemaker. It uses the saved CIB if Pacemaker is down, or runs
 * in a container of the machine. A name without a CIB means that the query has failed.
 */
const PRINT_CIB = `exec 2> /dev/null
pid=$(pidof pacemakerd | cut -d ' ' -f 1)
saved=\${pid:+/proc/$pid/root}/var/lib/pacemaker/cib/cib.xml
[ -n "$pid" ] || [ -e "$saved" ] || exit 0
echo "node $(timeout 10 crm_node --name || uname -n)"
cib=$(timeout 10 cibadmin --query --scope configuration) || cib=$(cat "$saved")
echo "$cib"`;

const UNREAD: FenceDevice = {
  id: "Pacemaker's configuration",
  problem: 'could not be read, and may have a fence device that cannot work in a run',
  remedy: 'check that root can run `cibadmin --query`',
};

/** The fence devices of all clusters on these machines. Every node is asked, because any may be fenced meanwhile. */
export async function fenceDevicesAmong(
  all: readonly PossibleNode[],
): Promise<readonly FenceDevice[]> {
  const answers = await Promise.all(
    all.map(async (one) => {
      const output = await outputOf(one, [BUSYBOX, 'sh', '-c', PRINT_CIB]);
      const name = /^node (.*)/.exec(output)?.[1];
      return { ...one, name, xml: /<configuration>.*<\/configuration>/s.exec(output)?.[0] };
    }),
  );
  const nodes = answers.filter(({ name, isNode }) => isNode || name !== undefined);
  if (nodes.length > 0 && nodes.every(({ xml }) => xml === undefined)) return [UNREAD];
  // A remote node has no CIB, and mostly the name of its machine.
  const machines = new Map(answers.map(({ machine, name = machine }) => [name, machine]));
  const byCib = new Map(nodes.map((node) => [node.xml, node]));
  return Promise.all(
    [...byCib].flatMap(([xml, node]) =>
      xml === undefined ? [] : parseFenceDevices(xml, machines).map((one) => resolved(one, node)),
    ),
  );
}

const outputOf = (node: PossibleNode, command: readonly string[]): Promise<string> =>
  node.exec(command).then(
    ({ output }) => output,
    () => '',
  );

/** A role may have put the name of a BMC into /etc/hosts. */
async function resolved(device: FenceDevice, node: PossibleNode): Promise<FenceDevice> {
  const { bmc } = device;
  if (bmc === undefined || !/[a-z]/i.test(bmc.host)) return device;
  const known = await outputOf(node, ['getent', '--service=files', 'hosts', bmc.host]);
  return { ...device, bmc: { ...bmc, host: /^[\d.]+(?=\s)/.exec(known)?.[0] ?? bmc.host } };
}

/** The names of fence_ipmilan, and the agent of cluster-glue. */
const IPMI_AGENT = /^(fence_(ipmilan(plus)?|ilo[345]|imm|idrac)|external\/ipmi)$/;

/** Fence agents that switch no power, or need a running target. They work no better in production than in a run. */
const SOFTWARE_AGENT =
  /^(fence_(kdump|dummy|heuristics_ping)|(external\/)?ssh|null|suicide|meatware)$/;

const USE_IPMI = 'test with fence_ipmilan and `bmcs`';

const WATCHDOG: FenceDevice = {
  id: 'diskless SBD',
  assumesWatchdog: true,
  problem: 'needs a watchdog, which the machines of a run lack',
  remedy: USE_IPMI,
};

/**
 * The fence devices in Pacemaker's CIB. The watchdog is first, because its lack explains the most.
 *
 * @param machines the machine of each node name
 */
export function parseFenceDevices(
  xml: string,
  machines: ReadonlyMap<string, string>,
): readonly FenceDevice[] {
  const all = elementsIn(xml);
  const hasOption = (name: string, value: RegExp): boolean =>
    all('crm_config').some((one) => value.test(valueIn(one, `stonith-${name}`, `fencing-${name}`)));
  const members = all('node').map((one) => text(one, 'uname'));
  const devices = [
    ...(hasOption('watchdog-timeout', /[1-9]/) ? [WATCHDOG] : []),
    ...all('primitive')
      .filter((one) => text(one, 'class') === 'stonith')
      .map((one) => deviceOf(one, members, machines)),
  ];
  return hasOption('enabled', /^(false|off|no?|0)$/i)
    ? devices.map((one) => ({ ...one, isIdle: true }))
    : devices;
}

function deviceOf(
  device: Element,
  members: readonly string[],
  machines: ReadonlyMap<string, string>,
): FenceDevice {
  const [id, agent] = [text(device, 'id'), text(device, 'type')];
  const value = (...names: readonly string[]): string => valueIn(device, ...names);
  const own = { id, isIdle: /^stopped$/i.test(value('target-role')) || SOFTWARE_AGENT.test(agent) };
  if (!IPMI_AGENT.test(agent))
    return { ...own, problem: `uses ${agent}, and a run has only IPMI`, remedy: USE_IPMI };
  const tooNew = (Number(value('cipher')) > 14 || value('hexadecimal_kg') !== '') && {
    problem: 'needs SHA-256 or a Kg key, which the BMCs of a run lack',
    remedy: 'test with cipher suite 3 and no Kg key',
  };
  const listed = value('pcmk_host_list', 'pcmk_host_map', 'hostname').match(/[^\s,;:=]+/g);
  const named = listed ?? [...machines.keys()].filter((name) => id.endsWith(name));
  const targets = (named.length > 0 ? named : members).flatMap((one) => machines.get(one) ?? []);
  const machine = machines.get(named[0] ?? '');
  if (machine === undefined)
    return { ...own, targets, problem: 'names no machine in pcmk_host_list', ...tooNew };
  const bmc = {
    machine,
    host: value('ip', 'ipaddr') || (listed?.[1] ?? ''),
    port: Number(value('ipport')) || undefined,
    user: value('username', 'login', 'userid'),
    password: value('password', 'passwd'),
  };
  return { ...own, targets, bmc, ...tooNew };
}

const valueIn = (element: Element, ...names: readonly string[]): string =>
  [...element.getElementsByTagName('nvpair')]
    .find((one) => names.includes(text(one, 'name')))
    ?.getAttribute('value') ?? '';

/**
 * Names a fence device that a run cannot simulate, with the remedy. A wrong address, login or host list is no such gap,
 * because it would fail in production too.
 */
export async function fencingGapAmong(
  nodes: readonly PossibleNode[],
  { bmcs = [] }: Pick<CommonPlan, 'bmcs'>,
): Promise<FencingGap | undefined> {
  for (const {
    id,
    problem,
    remedy,
    targets = [],
    isIdle,
    assumesWatchdog,
  } of await fenceDevicesAmong(nodes)) {
    if (isIdle) continue;
    if (remedy !== undefined)
      return {
        fencingGap: `${id} ${problem} (${remedy}: docs/guides/fencing.md)`,
        ...(assumesWatchdog && { assumesWatchdog }),
      };
    const lacking = targets.filter((one) => !bmcs.some(({ machine }) => machine === one));
    if (lacking.length > 0 || bmcs.length === 0)
      return {
        fencingGap: `${id} has no BMC for ${shortList(lacking) || 'any machine'} in this run (add \`bmcs\`: docs/guides/fencing.md)`,
      };
  }
  return undefined;
}
