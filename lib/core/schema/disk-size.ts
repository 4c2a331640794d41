import { z } from 'zod';

export const diskSize = z
  .string()
  .regex(/^[1-9]\d{0,2} ?GiB$/, { error: 'expected a size from 1GiB to 999GiB' });

/** Converts a valid `diskSize`. */
export const mibOfDisk = (size: string): number => Number.parseInt(size, 10) * 1_024;
