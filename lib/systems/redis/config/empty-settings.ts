import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';

/** Settings that are empty by default, and are not host-specific. */
const EMPTY = /^(notify-keyspace-events|\w+_cpulist)$/;

/**
 * Drops empty settings such as `notify-keyspace-events ""` from the example file. They have no
 * effect unless they reset an earlier value.
 */
export const withoutEmpty = (settings: readonly ParsedSetting[]): readonly ParsedSetting[] =>
  settings.filter(
    ({ name, value }, index) =>
      value !== '' ||
      !EMPTY.test(name) ||
      settings.slice(0, index).some((one) => one.name === name && one.value !== ''),
  );
