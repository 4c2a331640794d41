import type { Caveat } from '../../core/caveat.ts';
import { type FoundSetting, lastOf } from '../../core/found-setting.ts';
import { readKeepalived } from './read-keepalived.ts';

type Settings = readonly FoundSetting[];

/** keepalived.conf(5), and the most that VRRP has for who does not own the address. */
const PRIORITY = 100;
const MOST_PRIORITY = 254;

/**
 * Checks that change a priority by too little: the machine that has the address keeps it when they fail there, as the next
 * one still has no higher priority. Only the files of all machines tell.
 *
 * @param machines the file of each machine
 */
export function weakWeights(
  settings: Settings,
  machines: readonly string[] = [],
): readonly Caveat[] {
  const all = machines.map(settingsOf);
  return instancesIn(settings).flatMap((instance) => {
    const [first, second] = all
      .map((one) => priorityOf(instance, one))
      .toSorted((one, other) => other - one);
    if (first === undefined || second === undefined) return [];
    return checksOf(instance, settings).flatMap(({ name, weight, setting }): readonly Caveat[] => {
      const [failed, next] = [first + Math.min(weight, 0), second + Math.max(weight, 0)];
      if (Math.min(next, MOST_PRIORITY) > failed) return [];
      const words = `the machine with priority ${first} keeps its address when ${name} fails there: only a weight beyond ${first - second} brings it below the next one, which has ${second}`;
      return [{ setting, words, stops: true }];
    });
  });
}

/** What one machine's keepalived.conf says. */
export const settingsOf = (text: string): Settings =>
  readKeepalived(new Map([['keepalived.conf', text]])).settings;

export const instancesIn = (settings: Settings): readonly string[] => [
  ...new Set(
    settings.flatMap(({ section }) => /^vrrp_instance [^/]*?(?= \/ |$)/.exec(section) ?? []),
  ),
];

const priorityOf = (instance: string, settings: Settings): number =>
  Number(
    lastOf(
      settings.filter(({ section }) => section === instance),
      'priority',
    )?.value ?? PRIORITY,
  );

interface Check {
  readonly name: string;
  readonly weight: number;
  /** Which says the weight. */
  readonly setting: FoundSetting;
}

/** The scripts that an instance tracks and that change its priority, by its own word for them or by theirs. */
const checksOf = (instance: string, settings: Settings): readonly Check[] =>
  settings
    .filter(({ section }) => section === `${instance} / track_script`)
    .flatMap((tracked) => {
      const { name } = tracked;
      const own = lastOf(
        settings.filter(({ section }) => section === `vrrp_script ${name}`),
        'weight',
      );
      const setting = /\bweight\b/.test(tracked.value) ? tracked : own;
      const [, weight = '0', reverse] = /(-?\d+)( reverse)?$/.exec(setting?.value ?? '') ?? [];
      const isPlain = setting !== undefined && Number(weight) !== 0 && reverse === undefined;
      return isPlain ? [{ name, weight: Number(weight), setting }] : [];
    });
