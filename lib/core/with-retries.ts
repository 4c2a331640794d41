import { z } from 'zod';
import type { Topology } from './topology.ts';

/** For how long the kernels of a topology try a peer that is silent. */
export const retriesOptions = z.strictObject({
  synRetries: z
    .int()
    .min(1)
    .max(127)
    .exactOptional()
    .describe(
      'net.ipv4.tcp_syn_retries of its machines: how often a connection is tried that nobody answers; 6 if it is not given.',
    ),
  tcpRetries2: z
    .int()
    .min(1)
    .max(255)
    .exactOptional()
    .describe(
      'net.ipv4.tcp_retries2 of its machines: how often data is sent again that nobody acknowledges; 15 if it is not given. Clients of the harness do not run there: they go by timeoutMs.',
    ),
});

interface Retries {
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
