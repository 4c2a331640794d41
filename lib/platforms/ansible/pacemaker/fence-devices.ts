import type { Element } from '@xmldom/xmldom';
import type { FenceDevice } from '../../../core/cluster/fencing/cluster-manager.ts';
import type { CommonPlan } from '../../../core/deployment/plan.ts';
import type { Guest } from '../machines/guest.ts';
import { elementsIn, text } from './status.ts';

/** The names of fence_ipmilan, and the agent of cluster-glue. */
const IPMI_AGENT = /^(fence_(ipmilan(plus)?|ilo[345]|imm|idrac)|external\/ipmi)$/;

/** These agents switch nothing, or need a living target. They do no more in production than in a run. */
const SOFTWARE_AGENT =
  /^(fence_(kdump|dummy|heuristics_ping)|(external\/)?ssh|null|suicide|meatware)$/;

/** The fence devices in the CIB. `machines` has the machine of each node name. */
export async function fenceDevicesAt(
  guest: Pick<Guest, 'exec'>,
  machines: ReadonlyMap<string, string>,
): Promise<readonly FenceDevice[]> {
  const { exitCode, output } = await guest.exec([
    'cibadmin',
    '--query',
    '--scope',
    'configuration',
  ]);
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

export function parseFenceDevices(
  xml: string,
  machines: ReadonlyMap<string, string>,
): readonly FenceDevice[] {
  const all = elementsIn(xml);
  const isDisabled = all('crm_config').some((options) =>
    /^(false|off|no?|0)$/i.test(valueIn(options, ['stonith-enabled'])),
  );
  return all('primitive')
    .filter((one) => text(one, 'class') === 'stonith')
    .map((device): FenceDevice => {
      const [id, agent] = [text(device, 'id'), text(device, 'type')];
      const value = (...names: readonly string[]): string => valueIn(device, names);
      const isUsed = !isDisabled && !/^stopped$/i.test(value('target-role'));
      const own = { id, needsHardware: isUsed && !SOFTWARE_AGENT.test(agent) };
      if (!IPMI_AGENT.test(agent)) {
        const problem = `uses ${agent}, and a run has only IPMI`;
        return { ...own, problem, substitute: 'fence_ipmilan and `bmcs`' };
      }
      const tooNew = (Number(value('cipher')) > 14 || value('hexadecimal_kg') !== '') && {
        problem: 'needs SHA-256 or a Kg key, which the BMCs of a run lack',
        substitute: 'cipher suite 3 and no Kg key',
      };
      const [node = '', plug = ''] = value('pcmk_host_list', 'pcmk_host_map', 'hostname').split(
        /[\s,;:=]+/,
      );
      const inId = [...machines.keys()].find((name) => id.endsWith(name));
      const machine = machines.get(node || (inId ?? ''));
      if (machine === undefined)
        return { ...own, problem: 'names no machine in pcmk_host_list', ...tooNew };
      const bmc = {
        machine,
        host: value('ip', 'ipaddr') || plug,
        port: Number(value('ipport')) || undefined,
        user: value('username', 'login', 'userid'),
        password: value('password', 'passwd'),
      };
      return { ...own, bmc, ...tooNew };
    });
}

const valueIn = (element: Element, names: readonly string[]): string =>
  [...element.getElementsByTagName('nvpair')]
    .find((one) => names.includes(text(one, 'name')))
    ?.getAttribute('value') ?? '';

/** Names a device that a run cannot serve, and the remedy. A wrong address, login or host list would fail in production too. */
export function fencingGapOf(
  devices: readonly FenceDevice[],
  { bmcs }: Pick<CommonPlan, 'bmcs'>,
): string | undefined {
  const device = devices.find((one) => one.needsHardware && (one.substitute || !bmcs));
  if (device === undefined) return undefined;
  const { id, problem, substitute } = device;
  return substitute === undefined
    ? `the fence device ${id} has no BMC in this run (add \`bmcs\`: docs/fencing.md)`
    : `the fence device ${id} ${problem} (test with ${substitute}: docs/fencing.md)`;
}
