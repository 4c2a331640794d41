import type { ParsedConfig, ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { isValidValue } from './option-types.ts';

const SIZE = 'osd_pool_default_size';
const MIN_SIZE = 'osd_pool_default_min_size';

/** The effective min_size of a new pool: get_osd_pool_default_min_size, src/common/config.h. */
export const effectiveMinSize = (size: number, reported: number): number =>
  reported === 0 ? size - Math.floor(size / 2) : Math.min(reported, size);

/** Replaces a min_size that is 0 or missing with the value that Ceph derives from the pool size. */
export function withEffectiveMinSize({ settings, ...rest }: ParsedConfig): ParsedConfig {
  const reported = (section: string, name: string) =>
    settings.findLast(
      (one) => one.section === section && one.name === name && isValidValue(name, one.value),
    )?.value;
  const minSizeOf = (section: string, own = '0') => {
    const size = reported(section, SIZE) ?? reported('global', SIZE) ?? '3';
    return isValidValue(MIN_SIZE, own) ? `${effectiveMinSize(Number(size), Number(own))}` : own;
  };
  return {
    ...rest,
    settings: settings.flatMap((one): readonly ParsedSetting[] => {
      const { section, name, value } = one;
      if (name === MIN_SIZE) return [{ ...one, value: minSizeOf(section, value) }];
      if (name !== SIZE || reported(section, MIN_SIZE) !== undefined) return [one];
      return [one, { ...one, written: MIN_SIZE, name: MIN_SIZE, value: minSizeOf(section) }];
    }),
  };
}
