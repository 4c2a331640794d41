import type { Texts } from '../core/found-setting.ts';
import type { Cure, Obstacle } from '../core/obstacle.ts';
import type { Timer } from '../core/recovery.ts';
import type { Topology } from '../core/topology.ts';
import { timersIn } from '../predictions/timers-in.ts';
import { productNamed } from '../systems/index.ts';
import { withValue } from './with-value.ts';

/** One setting of a system with another value. */
export interface Change extends Cure, Omit<Obstacle, 'cure' | 'what'> {
  /** How many more cautious values there are. */
  readonly step: number;
}

/** Every change that is known to make some recovery of a system shorter, the most cautious one of each setting first. */
export const changesOf = (system: string, texts: Texts, topology: Topology): readonly Change[] => [
  ...(productNamed(system)?.recovery?.obstacles ?? []).flatMap(({ cure, ...obstacle }) => {
    const cured = cure(texts, topology);
    return cured === undefined ? [] : [{ ...obstacle, ...cured, step: 0 }];
  }),
  ...otherValues(system, texts),
];

function otherValues(system: string, texts: Texts): readonly Change[] {
  const timers = productNamed(system)?.recovery?.timers ?? [];
  return timers.flatMap((timer) => {
    if (timer.advice === undefined) return [];
    const { values, risk, source } = timer.advice;
    const said = (files: Texts) =>
      timersIn(system, files).flatMap((one) => (one.timer === timer ? one.setting.value : []));
    const before = said(texts);
    return values.flatMap((to, step): Change[] => {
      const changed =
        before.length === 0 ? added(system, texts, timer, to) : set(system, texts, timer, to);
      const after = changed === undefined ? before : said(changed);
      if (changed === undefined || after.join() === before.join()) return [];
      const replaced = before.filter((value, index) => value !== after[index]);
      const from =
        [...new Set(replaced.map((value) => value.split(' ').at(-1)))].join(', ') || undefined;
      return [{ setting: timer.name, from, to, step, risk, source, texts: changed }];
    });
  });
}

/** In every place that sets it: all servers of a proxy, all instances of VRRP. */
function set(system: string, texts: Texts, timer: Timer, value: string): Texts | undefined {
  const read = timer.read ?? kindOf(system, timer)?.read;
  return timersIn(system, texts)
    .filter((one) => one.timer === timer && !isShorter(one.setting.value, value))
    .reduce(
      (files, { setting }) => (read && withValue(files, { read }, setting, value)) ?? files,
      texts,
    );
}

/** Of two times with units; a bare number beside one is seconds. What is no time is set whatever it is. */
function isShorter(said: string, advised: string): boolean {
  const msOf = (text: string) => {
    const [, number, unit] = /^(\d+(?:\.\d+)?)(ms|s)?$/.exec(text) ?? [];
    return Number(number) * (unit === 'ms' ? 1 : 1_000);
  };
  return advised.endsWith('s') && msOf(said) <= msOf(advised);
}

/** Where its product puts it, or at the end of the file that is read last. */
function added(system: string, texts: Texts, timer: Timer, value: string): Texts | undefined {
  if (timer.advice?.add !== undefined) return timer.advice.add(texts, value);
  const line = timer.advice?.line?.(value);
  const file = kindOf(system, timer)?.read(texts).settings.at(-1)?.file;
  if (line === undefined || file === undefined) return undefined;
  return new Map(texts).set(file, `${texts.get(file)?.trimEnd()}\n${line}\n`);
}

const kindOf = (system: string, { program }: Timer) =>
  productNamed(system)?.files?.find((kind) => kind.program === program);
