import type { ConfigTexts, ParsedSetting } from '../../core/product/parsed-setting.ts';
import type { TimerSetting } from '../../core/product/recovery.ts';
import { productNamed } from '../../systems/index.ts';

/** A timer of a product, and where its files set it. */
export interface ConfiguredTimer {
  readonly timer: TimerSetting;
  readonly setting: ParsedSetting;
}

/** The timers that a system's files set. The last line in each section wins. */
export function timersIn(system: string, texts: ConfigTexts): readonly ConfiguredTimer[] {
  const { files = [], recovery } = productNamed(system) ?? {};
  return files.flatMap(({ program, read }) => {
    const timers = recovery?.timers.filter((timer) => timer.program === program) ?? [];
    const { settings } = timers.length === 0 ? { settings: [] } : read(texts);
    return timers.flatMap((timer) => {
      const reported = (timer.read?.(texts).settings ?? settings).filter(
        ({ name, section }) => name === timer.name && (timer.section?.test(section) ?? true),
      );
      const last = new Map(reported.map((setting) => [setting.section, setting]));
      const once = new Map([...last.values()].map((one) => [`${one.file} ${one.line}`, one]));
      return [...once.values()].map((setting) => ({ timer, setting }));
    });
  });
}
