import type { Topology } from '../../core/topology.ts';

export interface Retries {
  readonly tcp_syn_retries: number | undefined;
  readonly tcp_retries2: number | undefined;
}

/** The topology with those that are given in the kernel of each machine, unless a service has its own. */
export function withRetries(topology: Topology, retries: Retries): Topology {
  const given = Object.entries(retries).filter(([, value]) => value !== undefined);
  if (given.length === 0) return topology;
  const sysctls = Object.fromEntries(
    given.map(([name, value]) => [`net.ipv4.${name}`, `${value}`]),
  );
  return {
    ...topology,
    settings: { ...topology.settings, ...sysctls },
    machines: topology.machines.map((machine) => ({
      ...machine,
      services: machine.services.map((service) => ({
        ...service,
        sysctls: { ...sysctls, ...service.sysctls },
      })),
    })),
  };
}
