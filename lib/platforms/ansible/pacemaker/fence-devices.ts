import type { FenceDevice } from '../../../core/cluster/fencing/cluster-manager.ts';
import type { Guest } from '../machines/guest.ts';
import { elementsIn, text } from './status.ts';

/** The names of fence_ipmilan, and the agent of cluster-glue. */
const IPMI_AGENT = /^(fence_(ipmilan(plus)?|ilo[345]|imm|idrac)|external\/ipmi)$/;

/** The fence devices in the CIB. `machines` has the machine of each node name. */
export async function fenceDevicesAt(
  guest: Pick<Guest, 'exec'>,
  machines: ReadonlyMap<string, string>,
): Promise<readonly FenceDevice[]> {
  const { exitCode, output } = await guest.exec(['cibadmin', '--query', '--scope', 'resources']);
  const devices = exitCode === 0 ? parseFenceDevices(output, machines) : [];
  return Promise.all(
    devices.map(async ({ bmc, ...device }) => {
      if (bmc === undefined) return device;
      // A role may have put the name into /etc/hosts.
      const known = await guest.exec(['getent', '--service=files', 'hosts', bmc.host]);
      return {
        ...device,
        bmc: { ...bmc, host: /^[\d.]+(?=\s)/.exec(known.output)?.[0] ?? bmc.host },
      };
    }),
  );
}

export const parseFenceDevices = (
  xml: string,
  machines: ReadonlyMap<string, string>,
): readonly FenceDevice[] =>
  elementsIn(xml)('primitive')
    .filter((one) => text(one, 'class') === 'stonith')
    .map((device) => {
      const [id, agent] = [text(device, 'id'), text(device, 'type')];
      if (!IPMI_AGENT.test(agent)) return { id, problem: `uses ${agent}, and a run has only IPMI` };
      const pairs = [...device.getElementsByTagName('nvpair')];
      const value = (...names: readonly string[]): string =>
        pairs.find((one) => names.includes(text(one, 'name')))?.getAttribute('value') ?? '';
      const [node = '', plug = ''] = value('pcmk_host_list', 'pcmk_host_map', 'hostname').split(
        /[\s,;:=]+/,
      );
      const inId = [...machines.keys()].find((name) => id.endsWith(name));
      const machine = machines.get(node || (inId ?? ''));
      if (machine === undefined) return { id, problem: 'names no machine in pcmk_host_list' };
      const bmc = {
        machine,
        host: value('ip', 'ipaddr') || plug,
        port: Number(value('ipport')) || undefined,
        user: value('username', 'login', 'userid'),
        password: value('password', 'passwd'),
      };
      const isTooNew = Number(value('cipher')) > 14 || value('hexadecimal_kg') !== '';
      const problem = 'needs SHA-256 or a Kg key, which the BMCs of a run lack';
      return { id, bmc, ...(isTooNew && { problem }) };
    });
