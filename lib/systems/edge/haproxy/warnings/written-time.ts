import type { ConfigTexts, ParsedSetting } from '../../../../core/product/parsed-setting.ts';

/** A time in haproxy.cfg as it is written, or an empty string. */
export function writtenTime({ file, line, name }: ParsedSetting, texts: ConfigTexts): string {
  const text = texts.get(file)?.split('\n')[line - 1] ?? '';
  const word = name.split(' ').at(-1);
  return new RegExp(`\\s${word}\\s+"?(\\d[^\\s"#]*)`).exec(` ${text}`)?.[1] ?? '';
}
