import type { ParsedSetting } from '../../../../core/product/parsed-setting.ts';
import { bytesOf } from '../normalize.ts';

/** An idle broker needs two to four times this much memory. */
const MIN_BYTES = 32 * 1_024 ** 2;

/**
 * Whether a node is above its memory limit from the start, so that it never reads from publishers.
 * An absolute limit of 2048 means 2048 bytes.
 */
export function blocksPublishers({ name, value }: Pick<ParsedSetting, 'name' | 'value'>): boolean {
  if (name !== 'vm_memory_high_watermark') return false;
  return /^[\d.]+$/.test(value) ? Number(value) === 0 : (bytesOf(value) ?? MIN_BYTES) < MIN_BYTES;
}
