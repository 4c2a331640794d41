import { type DurabilitySetting, type Loss, NO_LOSS } from '../../core/product/durability.ts';
import { type ConfigTexts, lastOf } from '../../core/product/parsed-setting.ts';
import { readCib } from './config/parse-cib.ts';
import { FALSE } from './config/values.ts';
import { PACEMAKER } from './names.ts';

const knob = 'stonith-enabled';

/** Without fencing a silent node counts as stopped: pacemaker-schedulerd(7). */
export function pacemakerLosses(texts: ConfigTexts): readonly DurabilitySetting[] {
  const { settings } = readCib(texts);
  // The name from Pacemaker 3.0.2 on. It wins over the old one.
  const fences = !FALSE.test(
    (lastOf(settings, 'fencing-enabled') ?? lastOf(settings, knob))?.value ?? '',
  );
  return [{ system: PACEMAKER, knob, value: `${fences}`, ...(fences ? NO_LOSS : SPLIT_BRAIN) }];
}

const SPLIT_BRAIN: Loss = {
  extent: 'some',
  needsPartition: true,
  loses: 'writes made while two nodes both run the service during a partition',
};
