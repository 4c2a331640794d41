import type { z } from 'zod';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Client, WorkloadClientOptions } from '../../../core/model/system.ts';
import { type GatewayOperation, openGatewayClient } from '../../../protocols/gateway/client.ts';
import * as gateway from '../../../protocols/gateway/request.ts';
import { CLIENT_MACHINE, GATEWAY_PORT } from '../constants.ts';
import { classify } from '../errors.ts';

/** Sends one request to the gateway on a new connection. The timeout includes connecting. */
export const requestOnce = <T>(
  machine: Machine,
  question: gateway.GatewayRequest,
  answer: z.ZodType<T>,
  withinMs: number,
): Promise<T> => gateway.requestOnce(machine, question, answer, { port: GATEWAY_PORT, withinMs });

/** Opens a client of the cluster. It uses the gateway's librados, which locates the OSDs itself. */
export const openCephClient = (
  machines: readonly Machine[],
  { clock, timeoutMs }: WorkloadClientOptions,
  carryOut: GatewayOperation,
): Client =>
  openGatewayClient({
    clock,
    timeoutMs,
    carryOut,
    classify,
    gateway: clientMachine(machines),
    port: GATEWAY_PORT,
  });

/** Finds the client machine among the system's machines. */
export function clientMachine(machines: readonly Machine[]): Machine {
  const found = machines.find(({ name }) => name === CLIENT_MACHINE);
  if (found === undefined)
    throw new RangeError(`the ceph topology has no machine ${CLIENT_MACHINE}`);
  return found;
}
