import { withLines } from '../../../configuration/text/edit-lines.ts';
import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
} from '../../../core/product/parsed-setting.ts';
import { type HaproxyReading, readHaproxy } from './parse.ts';
import { proxySettings, type Server, serversIn } from './proxy-settings.ts';

/**
 * Parses haproxy.cfg, and renames each effective server option to `server <option>`, with its line
 * as the section.
 */
export function readServerLines(texts: ConfigTexts): ParsedConfig {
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

/** The settings of each proxy, preceded by those of its defaults. */
export const proxiesIn = (reading: HaproxyReading): readonly (readonly ParsedSetting[])[] =>
  [...new Set(reading.settings.map(({ section }) => section))].map(proxySettings(reading));

/** The lines of the matching servers. */
export const serverLines = (
  texts: ConfigTexts,
  isMeant: (server: Server) => boolean,
): readonly ParsedSetting[] =>
  proxiesIn(readHaproxy(texts)).flatMap((settings) =>
    [...serversIn(settings)]
      .filter(([, server]) => isMeant(server))
      .flatMap(([server]) => settings.filter(({ name }) => name === `server ${server}`)),
  );

/** Appends words to a line, before its comment. */
export const withWords = (line: string, text: string): string =>
  line.replace(/(\s+#.*|\s*)$/, ` ${text}$1`);

/** Adds an option to every server that has checks enabled. */
export const addToChecked =
  (option: string) =>
  (texts: ConfigTexts, value: string): ConfigTexts =>
    withLines(
      texts,
      serverLines(texts, (server) => server.has('check')),
      (line) => withWords(line, `${option} ${value}`),
    );
