import type { FileKind } from '../../core/product/file-kind.ts';
import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
} from '../../core/product/parsed-setting.ts';

/**
 * The file kind for a product without its own parser. Each line is a setting: `name = value`,
 * `name: value` or `name value`. `#` begins a comment; after a value it must follow whitespace and
 * be outside quotes.
 */
export const lineBasedFiles = (product: string): FileKind => ({
  program: product,
  read: readLines,
  inFolder: /./,
  // No name pattern identifies these files. Put them in a folder named after the product.
  alone: /^(?!)/,
  signature: /^(?!)/,
  owned: () => undefined,
});

export const readLines = (texts: ConfigTexts): ParsedConfig => ({
  settings: [...texts].flatMap(([file, text]) =>
    text.split(/\r?\n/).flatMap((line, index) => settingIn(line, { file, line: index + 1 })),
  ),
  notUnderstood: [],
});

function settingIn(line: string, place: { file: string; line: number }): readonly ParsedSetting[] {
  const [, name, value = ''] =
    /^\s*([^\s#=:]+)\s*[=:\s]?\s*((?:(["']).*?\3|.*?))(?:\s+#.*|\s*)$/.exec(line) ?? [];
  if (name === undefined) return [];
  return [{ ...place, section: '', written: name, name, value: unquoted(value) }];
}

const unquoted = (text: string): string => /^(["'])(.*)\1$/.exec(text)?.[2] ?? text;
