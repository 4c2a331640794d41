import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { type HaproxyReading, readHaproxy } from './parse.ts';
import { proxySettings, serversIn } from './proxy-settings.ts';

/** The setting that each of these defaults to (manual, 4.2 and 5.2). */
const DEFAULTS_TO: Readonly<Record<string, string>> = {
  'timeout queue': 'timeout connect',
  'timeout tarpit': 'timeout connect',
  'timeout http-keep-alive': 'timeout http-request',
  fastinter: 'inter',
  downinter: 'inter',
};

const INTER = '2s';

/**
 * Removes times that only repeat their default, if the other configuration does not set them. If
 * both set them they stay, because they may differ.
 */
export function withoutDefaultTimes(text: string, other: string | undefined): string {
  if (other === undefined) return text;
  const [reading, others] = [text, other].map((one) =>
    readHaproxy(new Map([['haproxy.cfg', one]])),
  );
  if (reading === undefined || others === undefined) return text;
  const lines = text.split('\n');
  const own = timesIn(reading);
  for (const [name, like] of Object.entries(DEFAULTS_TO)) {
    const isNamed = others.settings.some((one) => isCalled(one, name));
    const isRepeated = own.every((of) => !of.has(name) || of.get(name) === of.get(like));
    if (isNamed || !isRepeated) continue;
    const words = new RegExp(`\\s+${name.replace(' ', '\\s+')}\\s+[^\\s#]+`);
    for (const { line } of reading.settings.filter((one) => isCalled(one, name))) {
      lines[line - 1] = (lines[line - 1] ?? '').replace(words, '');
    }
  }
  return lines.join('\n');
}

const isCalled = ({ name }: ParsedSetting, what: string): boolean =>
  name === what || (/^(default-)?server /.test(name) && name.endsWith(` ${what}`));

/** The effective settings of each proxy and each server. */
function timesIn(reading: HaproxyReading): readonly ReadonlyMap<string, string>[] {
  const settingsOf = proxySettings(reading);
  return [...reading.begins.keys()]
    .filter((section) => /^(frontend|listen|backend) /.test(section))
    .map(settingsOf)
    .flatMap((settings) => [
      new Map(settings.map(({ name, value }) => [name, value])),
      ...[...serversIn(settings).values()].map(
        (server) =>
          new Map([
            ['inter', INTER],
            ...[...server].map(([name, one]) => [name, one.value] as const),
          ]),
      ),
    ]);
}
