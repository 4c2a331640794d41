import type { FenceDevice } from '../../../core/cluster/fencing/cluster-manager.ts';
import type { ExecResult } from '../../../core/cluster/service.ts';
import { BUSYBOX } from '../api/tools.ts';
import { parseFenceDevices } from './fence-devices.ts';

/** A machine or a container that may have Pacemaker. */
export interface PossibleNode {
  readonly machine: string;
  /** Whether it is known to be a node, so that it must answer. */
  readonly isNode?: boolean;
  exec(command: readonly string[]): Promise<ExecResult>;
}

/**
 * Prints nothing without Pacemaker, and otherwise the node's name and the CIB. The saved CIB counts if Pacemaker is
 * down, or in a container of the machine. A name that is alone means that the query has failed.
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
