import { timersIn } from '../../configuration/predict/configured-timers.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Blocker, BlockerFix } from '../../core/product/failover-blocker.ts';
import type { ConfigTexts } from '../../core/product/parsed-setting.ts';
import type { TimerSetting } from '../../core/product/recovery.ts';
import { productNamed } from '../../systems/index.ts';
import { withValue } from './edit-setting.ts';

/** A new value for one setting of a system. */
export interface Change extends BlockerFix, Omit<Blocker, 'fix' | 'what'> {
  /** The number of more conservative values for this setting; 0 for the most conservative one. */
  readonly step: number;
}

/**
 * Every known change that shortens some recovery of a system. For each setting, the most
 * conservative value comes first.
 */
export const changesOf = (
  system: string,
  texts: ConfigTexts,
  topology: Topology,
): readonly Change[] => [
  ...(productNamed(system)?.recovery?.blockers ?? []).flatMap(({ fix, ...blocker }) => {
    const fixed = fix(texts, topology);
    return fixed === undefined ? [] : [{ ...blocker, ...fixed, step: 0 }];
  }),
  ...timerChanges(system, texts),
];

function timerChanges(system: string, texts: ConfigTexts): readonly Change[] {
  const timers = productNamed(system)?.recovery?.timers ?? [];
  return timers.flatMap((timer) => {
    if (timer.advice === undefined) return [];
    const { values, risk, source } = timer.advice;
    const reported = (files: ConfigTexts) =>
      timersIn(system, files).flatMap((one) => (one.timer === timer ? one.setting.value : []));
    const before = reported(texts);
    return values.flatMap((to, step): Change[] => {
      const changed =
        before.length === 0
          ? addTimer(system, texts, timer, to)
          : setTimer(system, texts, timer, to);
      const after = changed === undefined ? before : reported(changed);
      if (changed === undefined || after.join() === before.join()) return [];
      const replaced = before.filter((value, index) => value !== after[index]);
      const from =
        [...new Set(replaced.map((value) => value.split(' ').at(-1)))].join(', ') || undefined;
      return [{ setting: timer.name, from, to, step, risk, source, texts: changed }];
    });
  });
}

/** Sets the timer everywhere it appears: on all servers of a proxy, in all VRRP instances. */
function setTimer(
  system: string,
  texts: ConfigTexts,
  timer: TimerSetting,
  value: string,
): ConfigTexts | undefined {
  const read = timer.read ?? kindOf(system, timer)?.read;
  return timersIn(system, texts)
    .filter((one) => one.timer === timer && !isShorter(one.setting.value, value))
    .reduce(
      (files, { setting }) => (read && withValue(files, { read }, setting, value)) ?? files,
      texts,
    );
}

/**
 * Whether the current time is already at most the advised one. A number without a unit counts as
 * seconds. False if the advised value is not a time, so that it is always set.
 */
function isShorter(reported: string, advised: string): boolean {
  const msOf = (text: string) => {
    const [, number, unit] = /^(\d+(?:\.\d+)?)(ms|s)?$/.exec(text) ?? [];
    return Number(number) * (unit === 'ms' ? 1 : 1_000);
  };
  return advised.endsWith('s') && msOf(reported) <= msOf(advised);
}

/**
 * Adds a setting that the files lack: at the place that the product defines, or else at the end of
 * the last file that is read.
 */
function addTimer(
  system: string,
  texts: ConfigTexts,
  timer: TimerSetting,
  value: string,
): ConfigTexts | undefined {
  if (timer.advice?.add !== undefined) return timer.advice.add(texts, value);
  const line = timer.advice?.line?.(value);
  const file = kindOf(system, timer)?.read(texts).settings.at(-1)?.file;
  if (line === undefined || file === undefined) return undefined;
  return new Map(texts).set(file, `${texts.get(file)?.trimEnd()}\n${line}\n`);
}

const kindOf = (system: string, { program }: TimerSetting) =>
  productNamed(system)?.files?.find((kind) => kind.program === program);
