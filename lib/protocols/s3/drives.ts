import { z } from 'zod';
import { parseJsonAnswer } from '../../core/errors/unreadable-answer.ts';
import { sum } from '../../core/lists.ts';
import type { Observation, Redundancy } from '../../core/model/system.ts';
import { allUp } from '../polling.ts';
import type { S3Connection } from './driver.ts';

const storageSchema = z.object({
  Disks: z
    .array(
      z.object({
        state: z.string().optional(),
        healing: z.boolean().optional(),
        heal_info: z.object({ items_healed: z.number().optional() }).nullish(),
      }),
    )
    .nullable(),
});

/** The drives of a MinIO cluster, as one node reaches them. Its admin API takes the signed request for an object. */
export async function fetchDrives({
  s3,
}: S3Connection): Promise<Pick<Observation, 'state' | 'catchingUp'>> {
  const { Body } = await s3.getObject({ Bucket: 'minio', Key: 'admin/v3/storageinfo' });
  const text = (await Body?.transformToString()) ?? '';
  // Go writes an empty list as null.
  const Disks = parseJsonAnswer('/minio/admin/v3/storageinfo', text, storageSchema).Disks ?? [];
  const healthy = Disks.filter(({ state, healing }) => state === 'ok' && !healing);
  const catchingUp = sum(Disks, (one) => one.heal_info?.items_healed ?? 0);
  return {
    ...(catchingUp > 0 && { catchingUp }),
    state: { drives: Disks.length, healthyDrives: healthy.length },
  };
}

const infoSchema = z.object({ servers: z.array(z.object({ version: z.string().optional() })) });

export async function fetchProduct({ s3 }: S3Connection): Promise<string> {
  const { Body } = await s3.getObject({ Bucket: 'minio', Key: 'admin/v3/info' });
  const { servers } = infoSchema.parse(JSON.parse((await Body?.transformToString()) ?? ''));
  return `MinIO ${[...new Set(servers.flatMap(({ version }) => version || []))].join(' and ')}`;
}

/** Full if every node reaches every drive, and none is being healed. */
export function driveRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const { full, detail } = allUp(observations);
  if (!full) return { full, detail };
  const drives = Math.max(
    ...[...observations.values()].map(({ state }) => Number(state['drives'] ?? 0)),
  );
  for (const [name, { state }] of observations) {
    const healthy = state['healthyDrives'];
    if (!healthy) return { full: false, detail: `${name} reports no healthy drive` };
    if (healthy !== drives)
      return { full: false, detail: `${name} reports ${healthy} of ${drives} drives as healthy` };
  }
  return { full, detail: `${drives} of ${drives} drives are healthy` };
}
