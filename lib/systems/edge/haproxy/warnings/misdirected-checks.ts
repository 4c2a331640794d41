import type { Caveat } from '../../../../core/product/caveat.ts';
import { type ConfigTexts, lastOf } from '../../../../core/product/parsed-setting.ts';
import { portOf } from '../listeners.ts';
import { readHaproxy } from '../parse.ts';
import { proxySettings, serversIn } from '../proxy-settings.ts';

/** The protocols of well-known ports that are not HTTP. */
const PROTOCOLS: Readonly<Record<string, string>> = { 3306: 'SQL', 5672: 'AMQP' };

/**
 * Warns about HTTP checks sent to a non-HTTP port. Without `port`, a check uses the server's port
 * (configuration manual, 5.2). The last check type wins.
 */
export function misdirectedChecks(texts: ConfigTexts): readonly Caveat[] {
  const reading = readHaproxy(texts);
  const settingsOf = proxySettings(reading);
  return [...reading.begins.keys()].flatMap((section): readonly Caveat[] => {
    const settings = settingsOf(section);
    const check = settings.findLast(({ name }) =>
      /^option (httpchk|[\w-]+-(check|chk))$/.test(name),
    );
    const connects = settings.some(
      ({ name, value }) => name === 'http-check' && value.startsWith('connect'),
    );
    if (check?.name !== 'option httpchk' || check.value === 'no' || connects) return [];
    return [...serversIn(settings)].flatMap(([name, server]): readonly Caveat[] => {
      const setting = lastOf(settings, `server ${name}`);
      if (setting === undefined || !server.has('check') || server.has('addr')) return [];
      const port = server.get('port')?.value ?? portOf(setting);
      if (PROTOCOLS[port] === undefined) return [];
      const words = `haproxy marks ${name} of ${section} DOWN: option httpchk sends HTTP to port ${port}, which expects ${PROTOCOLS[port]}`;
      return [{ setting, words, stops: true }];
    });
  });
}
