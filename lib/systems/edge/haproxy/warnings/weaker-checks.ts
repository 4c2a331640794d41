import type { Caveat } from '../../../../core/product/caveat.ts';
import type { ConfigTexts } from '../../../../core/product/parsed-setting.ts';
import { readHaproxy } from '../parse.ts';
import { proxySettings, serversIn } from '../proxy-settings.ts';
import { expectsResponse } from '../server-checks.ts';

/**
 * Warns if an application-level check becomes a plain TCP check. A hung server, or a database that
 * has lost its cluster, still accepts connections (configuration manual, 5.2, `check`).
 */
export function weakerChecks(
  texts: ConfigTexts,
  before: ConfigTexts = new Map(),
): readonly Caveat[] {
  const asked = new Set(
    checkedIn(before)
      .filter((one) => one.isAsked)
      .map(({ section }) => section),
  );
  return checkedIn(texts)
    .filter(({ section, isAsked }) => !isAsked && asked.has(section))
    .map(({ section, setting }) => ({
      setting,
      words: `haproxy now checks only the TCP port of the servers of ${section}: any server that accepts a connection counts as healthy, even a database that has lost its cluster`,
    }));
}

/** The proxies with checked servers, and whether the check expects a response. */
function checkedIn(texts: ConfigTexts) {
  const reading = readHaproxy(texts);
  const settingsOf = proxySettings(reading);
  return [...reading.begins.keys()]
    .filter((section) => /^(listen|backend) /.test(section))
    .flatMap((section) => {
      const settings = settingsOf(section);
      const [setting] = [...serversIn(settings).values()].flatMap((one) => one.get('check') ?? []);
      return setting === undefined
        ? []
        : [{ section, setting, isAsked: expectsResponse(settings) }];
    });
}
