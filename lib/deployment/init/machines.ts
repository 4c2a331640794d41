import { extraHostsOf, type Project } from '../../platforms/compose/project/project.ts';
import type { ComposeOptions } from '../options.ts';
import { inline, MARK } from './line.ts';

type Machines = NonNullable<ComposeOptions['machines']>;

/** A service that binds a virtual IP, which only one machine has at a time, needs this. */
const NONLOCAL_BIND = { 'net.ipv4.ip_nonlocal_bind': 1 };

/**
 * Groups the services with host networking by their hostname, or else by the number in their name. A
 * machine's address is that of the entry in `extra_hosts` with its name or number. The project cannot be
 * asked, because it needs its machines to start.
 */
export function machinesFor({ services }: Project): Machines {
  const all = Object.entries(services);
  const onHost = all.filter(([, service]) => service.network_mode === 'host');
  const hosts = onHost.flatMap(([, service]) => extraHostsOf(service));
  const hasVirtualIp = all.some(([name, { image }]) => /keepalived/.test(`${name} ${image}`));
  const numberIn = (name: string) => /(\d+)\D*$/.exec(name)?.[1]?.replace(/^0+/, '');
  const groups = Map.groupBy(onHost, ([name, { hostname }]) => hostname ?? numberIn(name) ?? '1');
  return Object.fromEntries(
    [...groups].map(([key, own]) => {
      const [name = /^\d+$/.test(key) ? `host${key}` : key, address] =
        hosts.find(([host]) => host === key || numberIn(host) === key) ?? [];
      const machine = {
        services: own.map(([service]) => service),
        ...(address !== undefined && { address: `${address}/24` }),
        ...(hasVirtualIp && { sysctls: NONLOCAL_BIND }),
      };
      return [name.split('.')[0] ?? name, machine];
    }),
  );
}

export function machineLines(machines: Machines): readonly string[] {
  if (Object.keys(machines).length === 0) return [];
  return [
    `machines:   # ${MARK}: check which services share a machine, and the addresses that your files expect`,
    ...Object.entries(machines).flatMap(([name, { services, address, sysctls }]) => [
      `  ${inline(name)}:`,
      `    services: ${inline(services)}`,
      address === undefined ? '    # address: 10.0.0.11/24' : `    address: ${address}`,
      ...(sysctls === undefined ? [] : [`    sysctls: ${inline(sysctls)}`]),
    ]),
  ];
}
