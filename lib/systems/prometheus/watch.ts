import { z } from 'zod';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Status } from '../../core/model/plain-system.ts';
import { requestJson } from '../clients/http.ts';
import { query } from './clients.ts';
import { isAlertmanager, isServer, PORTS } from './names.ts';

const POLL_WITHIN_MS = 500;

const statusSchema = z.object({
  cluster: z.object({
    name: z.string(),
    status: z.string(),
    peers: z.array(z.object({ name: z.string(), address: z.string() })),
  }),
});

export const statusOf =
  (machine: Machine, all: readonly Machine[]) => async (): Promise<Status> => {
    if (isAlertmanager(machine.name)) return alertmanagerStatus(machine, all);
    return isServer(machine.name) ? serverStatus(machine) : {};
  };

/** The peers sort each other by name. The first notifies without a wait, and counts as the primary. */
async function alertmanagerStatus({ address }: Machine, all: readonly Machine[]): Promise<Status> {
  const request = { address, port: PORTS.alertmanager, path: '/api/v2/status' };
  const { name, status, peers } = (await requestJson(request, statusSchema, POLL_WITHIN_MS))
    .cluster;
  if (status !== 'ready') return { problem: status };
  const expected = all.filter((one) => isAlertmanager(one.name));
  const members = expected
    .filter((one) => peers.some((peer) => peer.address === `${one.address}:${PORTS.gossip}`))
    .map((one) => one.name);
  const isWhole = members.length === expected.length && peers.length === expected.length;
  return {
    role: peers.every((peer) => peer.name >= name) ? 'primary' : 'replica',
    members,
    problem: isWhole ? undefined : `${peers.length} peers instead of ${expected.length}`,
  };
}

async function serverStatus(machine: Machine): Promise<Status> {
  const scraped = await query(machine, 'up == 1 and timestamp(up) > time() - 3', POLL_WITHIN_MS);
  return scraped.length > 0 ? {} : { problem: 'it has scraped no target in the last 3 s' };
}
