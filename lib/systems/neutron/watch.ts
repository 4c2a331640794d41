import { z } from 'zod';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Status } from '../../core/model/plain-system.ts';
import { requestOnce } from '../../protocols/gateway/request.ts';
import { GATEWAY, GUEST_MAC, NETWORK_NODES, PORTS } from './names.ts';

const withinMs = 500;

const ROLES = { active: 'primary', standby: 'replica', absent: 'none' } as const;
const routerSchema = z.enum(['active', 'standby', 'absent']);

/** A network node is the primary if its router has the gateway address. Its kernel says so, not Neutron's API. */
export const statusOf = (machine: Machine) => async (): Promise<Status> => {
  if (!NETWORK_NODES.includes(machine.name)) return {};
  const [router, servesDhcp] = await Promise.all([
    requestOnce(machine, { do: 'router', gateway: GATEWAY }, routerSchema, {
      port: PORTS.l3,
      withinMs,
    }),
    requestOnce(machine, { do: 'serves', mac: GUEST_MAC }, z.boolean(), {
      port: PORTS.dhcp,
      withinMs,
    }).catch(() => false),
  ]);
  const lacks = [
    ...(router === 'absent' ? ['router'] : []),
    ...(servesDhcp ? [] : ['DHCP server']),
  ];
  const problem = lacks.length > 0 ? `no ${lacks.join(' and no ')}` : undefined;
  return { role: ROLES[router], members: [machine.name], problem };
};
