import { z } from 'zod';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Status } from '../../core/model/plain-system.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';
import { requestJson } from '../../protocols/http/request.ts';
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
  if (scraped.length > 0) return {};
  // The server has responded, so it must not count as unreachable if only the reason is missing.
  return { problem: scrapeProblem(await scrapeErrors(machine).catch(() => [])) };
}

const targetsSchema = z.object({
  data: z.object({ activeTargets: z.array(z.object({ lastError: z.string() })) }),
});

/** The error of the last scrape of each target, which is empty if there was none. */
async function scrapeErrors({ address }: Machine): Promise<readonly string[]> {
  const request = { address, port: PORTS.prometheus, path: '/api/v1/targets?state=active' };
  const { data } = await requestJson(request, targetsSchema, POLL_WITHIN_MS);
  return data.activeTargets.map(({ lastError }) => lastError);
}

/** The problem of a server without a recent scrape, with the first reason that it gives. */
export function scrapeProblem(errors: readonly string[]): string {
  const error = errors.find((one) => one !== '');
  const why = error === undefined ? '' : `: ${withoutSecrets(error).text}`;
  return `no scrape succeeded in the last 3 s${why}`;
}
