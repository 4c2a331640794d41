import type { Element } from '@xmldom/xmldom';
import type { FenceDevice } from '../../../core/cluster/fencing/cluster-manager.ts';
import { elementsIn, text } from '../../../core/text/xml.ts';

/** The names of fence_ipmilan, and the agent of cluster-glue. */
const IPMI_AGENT = /^(fence_(ipmilan(plus)?|ilo[345]|imm|idrac)|external\/ipmi)$/;

/** These agents switch nothing, or need a living target. They do no more in production than in a run. */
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
