import type { ParsedSetting } from '../../core/found-setting.ts';
import { findOption } from './find-option.ts';
import { WITHOUT_EFFECT } from './option-names.ts';

/** Whether MariaDB accepts a server setting but ignores it. */
export function isIgnoredOption({ written, name }: ParsedSetting): boolean {
  if (WITHOUT_EFFECT.includes(name)) return true;
  const { isKnown, isLoose } = findOption(written);
  return isLoose && !isKnown;
}
