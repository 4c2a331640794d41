import { isIPv4 } from 'node:net';
import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { suggestion } from '../../../core/text/suggest.ts';
import { HARNESS_RANGE, isHostIn, isUnicast } from '../../../model/cluster/addresses.ts';
import type { PlannedBmc } from '../../../model/cluster/fencing/bmc.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import {
  type CommonPlan,
  type DeploymentPlan,
  definitionOf,
} from '../../../model/deployment/plan.ts';
import type { UserProject } from '../../../model/deployment/project.ts';
import { password, port, type Reference, reference } from '../../../protocols/options.ts';
import { credentialOf, whyNoReference } from '../credentials.ts';

export const IPMI_PORT = 623;

export const bmcsOption = z.record(
  z.string(),
  z.strictObject({
    address: z.string().describe('Its IPv4 address or DNS name, or a variable with it.'),
    port: z
      .union([port, z.string()])
      .exactOptional()
      .describe(`Its UDP port, or a variable with it. Default: ${IPMI_PORT}.`),
    user: reference.describe('The user, or a reference to it.'),
    password: password.describe('A reference to the password, such as $bmc_password.'),
  }),
);

/** By machine. `all` counts for each machine without an entry. */
export type BmcsOption = z.output<typeof bmcsOption>;

type Placed = Pick<CommonPlan, 'containers' | 'namespaces'>;

/** The longest login that IPMI 2.0 can carry. */
const LOGIN_BYTES = { user: 16, password: 20 } as const;

/** TEST-NET-1, for names without an address. */
const STAND_INS = '192.0.2';

/** @throws UsageError if a BMC cannot exist in the run */
export function planBmcs(
  option: BmcsOption,
  placed: Placed,
  read: UserProject,
): readonly PlannedBmc[] {
  const machines = machinesOf(placed);
  const unknown = Object.keys(option).find((name) => name !== 'all' && !machines.includes(name));
  if (unknown !== undefined)
    throw refusal(
      `expected a machine or all, found '${unknown}'; ${suggestion(unknown, machines)}`,
    );
  const names = new Map([
    ...Object.entries(read.names ?? {}),
    ...placed.namespaces.flatMap(({ hosts }) => hosts),
  ]);
  const all: PlannedBmc[] = [];
  for (const machine of machines) {
    // `all` does not apply to a host that only a later revision has, because its variables are unknown here.
    const own =
      option[machine] ?? (read.newMachines?.includes(machine) ? undefined : option['all']);
    if (own === undefined) continue;
    const why = whyNoReference(own.password);
    if (why !== undefined) throw refusal(`${machine}: password: ${why}`);
    const value = (one: Reference): string => credentialOf(one, scopeOf(machine, placed), read);
    const host = value(own.address);
    const address = isIPv4(host) ? host : (names.get(host) ?? `${STAND_INS}.${all.length + 1}`);
    names.set(host, address);
    const login = { user: value(own.user), password: value(own.password) };
    const bmc = {
      machine,
      host,
      address,
      port: Number(value(`${own.port ?? IPMI_PORT}`)),
      ...login,
    };
    const problem = problemOf(bmc, all, placed);
    if (problem !== undefined) throw refusal(`${machine}: ${problem}`);
    all.push(bmc);
  }
  return all;
}

export const machinesOf = ({ namespaces }: Placed): readonly string[] =>
  [...new Set(namespaces.map(({ machine }) => machine))].filter((name) => name !== CLIENTS);

/** The services in whose variables a BMC's references are looked up. A machine without services gets a placeholder. */
export function scopeOf(machine: string, { containers }: Placed): readonly string[] {
  const own = containers.filter((one) => one.machine === machine).map(definitionOf);
  return own.length > 0 ? own : [`${machine}/bmc`];
}

function problemOf(
  bmc: PlannedBmc,
  others: readonly PlannedBmc[],
  { namespaces }: Placed,
): string | undefined {
  const { host, address } = bmc;
  const isName = /^\w[\w.-]*$/.test(host) && !/^[\d.]+$|^localhost$/.test(host);
  if (!(isName || isIPv4(host)) || !isUnicast(address) || isHostIn(HARNESS_RANGE, address))
    return `expected a DNS name, or an IPv4 address that is not loopback, multicast or in 198.18.0.0/15, found '${host}'`;
  if (!port.safeParse(bmc.port).success) return 'expected a port from 1 to 65535';
  const owner = namespaces.find(({ interfaces }) =>
    interfaces.some((one) => one.address === address || one.names.includes(host)),
  );
  if (owner !== undefined)
    return `expected an address of its own, found ${host}, which ${owner.id} has`;
  const same = others.find((one) => one.address === address && one.port === bmc.port);
  if (same !== undefined)
    return `expected an address or a port of its own, found ${host}:${bmc.port}, which the BMC of ${same.machine} has`;
  const long = (['user', 'password'] as const).find(
    (part) => Buffer.byteLength(bmc[part]) > LOGIN_BYTES[part],
  );
  return long && `expected a ${long} of at most ${LOGIN_BYTES[long]} bytes, the limit of IPMI`;
}

const refusal = (message: string): UsageError =>
  new UsageError(`bmcs: ${message}`, { hint: 'docs/guides/fencing.md explains the setting.' });

/** Adds the image and the part of the BMCs, or the reason why a fault cannot use them. */
export function withBmcPart(plan: DeploymentPlan): DeploymentPlan {
  const { bmcs, parts, images = [] } = plan;
  if (bmcs !== undefined)
    return { ...plan, images: [...images, 'bmc'], parts: { ...parts, has: [...parts.has, 'bmc'] } };
  const bmc = 'the topology has no `bmcs` (docs/guides/fencing.md)';
  return { ...plan, parts: { ...parts, reasons: { ...parts.reasons, bmc } } };
}
