import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import type { Client, Operation, WorkloadClientOptions } from '../../core/model/system.ts';
import { shortList } from '../../core/text/short-list.ts';
import type { Endpoint } from '../endpoint.ts';
import { type GatewayOperation, openGatewayClient } from '../gateway/client.ts';
import type { JsonConnection } from '../gateway/json-lines.ts';
import { type GatewayRequest, requestGateway } from '../gateway/request.ts';
import { timeToReadMs } from '../long-read.ts';
import { ask, type Pool } from './access.ts';
import { classify } from './errors.ts';
import { type Listing, listingSchema } from './receipts.ts';

/** A final read waits until the placement groups have changed their primary. */
const LIST_WITHIN_MS = 30_000;

export const doneSchema = z.object({ ok: z.literal(true) });

const versionSchema = z.object({ version: z.int().nullable() });
const valueSchema = z.tuple([z.int()]).rest(z.int());

/** Opens a client of the cluster. It uses the gateway's librados, which locates the OSDs itself. */
export const openCephClient = (
  gateway: Endpoint,
  { clock, timeoutMs }: WorkloadClientOptions,
  carryOut: GatewayOperation,
): Client =>
  openGatewayClient({ clock, timeoutMs, carryOut, classify, gateway, port: gateway.port });

/** The number of an operation's object or block, and the version that a write gives it. */
export function operandsOf(value: Operation['value']): readonly [number, number] {
  const [number, version = 0] = valueSchema.parse(value);
  return [number, version];
}

export const readVersion = async (
  connection: JsonConnection,
  request: GatewayRequest,
): Promise<number | null> => (await requestGateway(connection, request, versionSchema)).version;

/** Reads all objects or blocks, of which there are at most `count`. */
export const list = (gateway: Endpoint, request: GatewayRequest, count: number): Promise<Listing> =>
  ask(gateway, request, listingSchema, timeToReadMs(count, LIST_WITHIN_MS));

/** @throws UsageError if a pool would get no object or block. It would pass any assertion. */
export function assertAllLoaded(pools: readonly Pool[], key: string, count: number): void {
  const idle = pools.slice(count).map(({ pool }) => pool);
  if (idle.length === 0) return;
  throw new UsageError(
    `expected at least ${pools.length} \`${key}\`, one for each pool, found ${count}: ${shortList(idle)} would get no load`,
    { hint: `Raise \`${key}\` of the workload, or name fewer \`pools\`.` },
  );
}
