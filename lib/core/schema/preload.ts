import { z } from 'zod';

/** The option for data that a cluster has before the load starts. `most` must fit its disks and its memory. */
export const preloadMiB = (most: number, what: string): z.ZodExactOptional<z.ZodInt> =>
  z
    .int()
    .min(0)
    .max(most)
    .exactOptional()
    .describe(
      `${what}, in MiB, at most ${most}. No workload uses this data, but a node that returns must copy it. Default: 0.`,
    );
