import type { FoundSetting, Reading, Texts } from '../../core/found-setting.ts';
import { withLines } from '../../core/with-lines.ts';
import { proxySettings, type Server, serversIn } from './proxy-settings.ts';
import { type HaproxyReading, readHaproxy } from './read-haproxy.ts';

/** Each option that counts for some server as `server <option>`, in a section of its line; all else as it is. */
export function readServerLines(texts: Texts): Reading {
  const reading = readHaproxy(texts);
  const servers = proxiesIn(reading).flatMap((settings) => [...serversIn(settings).values()]);
  const options = new Map(
    servers.flatMap((server) => [...server].map(([option, setting]) => [setting, option])),
  );
  const settings = reading.settings.map((one) =>
    options.has(one)
      ? { ...one, name: `server ${options.get(one)}`, section: `${one.file} ${one.line}` }
      : one,
  );
  return { ...reading, settings };
}

/** The settings of each proxy, after those of its defaults. */
export const proxiesIn = (reading: HaproxyReading): readonly (readonly FoundSetting[])[] =>
  [...new Set(reading.settings.map(({ section }) => section))].map(proxySettings(reading));

/** The lines of such servers. */
export const serverLines = (
  texts: Texts,
  isMeant: (server: Server) => boolean,
): readonly FoundSetting[] =>
  proxiesIn(readHaproxy(texts)).flatMap((settings) =>
    [...serversIn(settings)]
      .filter(([, server]) => isMeant(server))
      .flatMap(([server]) => settings.filter(({ name }) => name === `server ${server}`)),
  );

/** Before its comment. */
export const withWords = (line: string, words: string): string =>
  line.replace(/(\s+#.*|\s*)$/, ` ${words}$1`);

/** Gives an option to every server that is checked. */
export const addToChecked =
  (option: string) =>
  (texts: Texts, value: string): Texts =>
    withLines(
      texts,
      serverLines(texts, (server) => server.has('check')),
      (line) => withWords(line, `${option} ${value}`),
    );
