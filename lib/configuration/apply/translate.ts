import { UsageError } from '../../core/errors/errors.ts';
import { valueWithoutSecrets, withoutSecrets } from '../../core/text/secrets.ts';
import type {
  FileKind,
  HostSpecificSetting,
  TranslatedFile,
} from '../../model/product/file-kind.ts';
import type { ParsedSetting } from '../../model/product/parsed-setting.ts';
import type { Files } from '../files.ts';
import { lineLocation } from '../line-location.ts';
import { assertNoneEmpty } from '../read/empty-files.ts';
import type { Layer, LayerFile } from '../read/layer.ts';

/** The scenario's own files of a system, by name. */
export type OwnTexts = (system: string) => Files;

/** A host-specific setting in a file, and the value that a run uses instead. */
export interface Translation {
  /** `galera/my.cnf line 3`. */
  readonly where: string;
  readonly setting: string;
  /** The original value, with possible secrets masked. */
  readonly said: string;
  /** Undefined if the harness gives each machine its own value. */
  readonly becomes?: string;
}

/** Describes a translation on one line. It only informs the user, and has no effect on a verdict. */
export function describeTranslation({
  where,
  setting,
  said: original,
  becomes,
}: Translation): string {
  const value = (text: string) =>
    (text.startsWith(`${setting} `)
      ? text.slice(setting.length + 1).replace(/^= /, '')
      : text
    ).replaceAll(/\s*\n\s*/g, ' + ');
  const now = becomes === undefined ? 'left to the harness' : `'${value(becomes)}'`;
  return `${where}: ${setting} '${value(original)}' -> ${now}`;
}

export interface Translated {
  readonly layer: Layer;
  /** The original files that have host-specific settings and are complete configurations. */
  readonly completeConfigs: readonly LayerFile[];
  readonly translations: readonly Translation[];
}

/**
 * Replaces host-specific settings (addresses, ports, machine names, data and log paths) with the values
 * of a run. A setting that cannot be removed from a file, such as the servers of a proxy, is an error.
 * The error lists all such lines, with possible secrets masked.
 *
 * @param other the files to compare with; if two have the same name, the later one is used
 */
export function translated(
  what: string,
  given: Layer,
  scenarioFiles: OwnTexts,
  other?: Pick<Layer, 'files'>,
): Translated {
  assertNoneEmpty(what, given);
  const { layer, missing, ...found } = translateBestEffort(given, scenarioFiles, other);
  if (missing.length > 0) {
    throw new UsageError(
      `${what}: these lines need programs or modules that the machines of a run do not have:\n  ${missing.join('\n  ')}`,
      {
        hint: 'Write the check with a program that every machine has, such as script "killall -0 haproxy" (or pidof, pgrep, curl). If your current files have the same check, pass them as --baseline. Leave modules out.',
      },
    );
  }
  // The remaining host-specific settings cannot be removed, or are not on a line of their own.
  rejectHostSpecific(
    what,
    layer.files.flatMap((file) => settingsToReplace(file, scenarioFiles(file.system))),
  );
  assertRequired(what, layer);
  return { layer, ...found };
}

/** Like `translated`, but keeps what cannot be translated. The product then reports any error. */
export function translateBestEffort(
  given: Layer,
  scenarioFiles: OwnTexts,
  other: Pick<Layer, 'files'> = { files: [] },
): Translated & { readonly missing: readonly string[] } {
  const bySystem = new Map(
    [...Map.groupBy(given.files, ({ system }) => system)].map(([system, files]) => [
      system,
      new Map(files.map(({ name, text }) => [name, text])),
    ]),
  );
  const files = given.files.map((one): InspectedFile => {
    const same = other.files.findLast(
      ({ system, name }) => system === one.system && name === one.name,
    );
    const byProduct = one.kind.translate?.(
      one.text,
      scenarioFiles(one.system),
      bySystem.get(one.system) ?? new Map(),
      same?.text,
    );
    const file = byProduct === undefined ? one : { ...one, text: byProduct.text };
    const isByLine = one.kind.settingsAreLines === true;
    return {
      file,
      byProduct,
      remaining: isByLine ? settingsToReplace(file, scenarioFiles(one.system)) : [],
    };
  });
  // Whether a file is a complete configuration is decided from its original text.
  const completeConfigs = given.files.filter(
    ({ name, kind, text }, index) =>
      translationsOf(files[index]).length > 0 && kind.isWhole?.(name, text),
  );
  return {
    completeConfigs,
    layer: { ...given, files: files.map(({ file, remaining }) => rewritten(file, remaining)) },
    missing: files.flatMap(({ file, byProduct }) =>
      (byProduct?.missing ?? []).map(
        ({ line, what }) => `${lineLocation(file, line)} runs ${what}`,
      ),
    ),
    translations: files.flatMap(translationsOf),
  };
}

/** A file after its product's translator, if any, and the host-specific lines that remain. */
interface InspectedFile {
  readonly file: LayerFile;
  /** What the product's translator changed. */
  readonly byProduct: TranslatedFile | undefined;
  readonly remaining: readonly SettingToReplace[];
}

const translationsOf = (entry: InspectedFile | undefined): readonly Translation[] =>
  entry === undefined
    ? []
    : [
        ...(entry.byProduct?.changed ?? []).map(({ line, key, value, becomes }) => ({
          where: lineLocation(entry.file, line),
          setting: key,
          said: maskedValue({ key, value }),
          ...(becomes === undefined ? {} : { becomes: withoutSecrets(becomes).text }),
        })),
        ...entry.remaining.map(translationOf),
      ];

/** A host-specific setting whose value differs from that in the scenario's files. */
interface SettingToReplace extends HostSpecificSetting {
  readonly where: string;
  readonly setting: ParsedSetting;
  /** The values that the scenario's own files have for this key. */
  readonly scenarioValues: readonly string[];
}

function settingsToReplace(file: LayerFile, scenarioFiles: Files): readonly SettingToReplace[] {
  const { name, text, kind } = file;
  const templates = hostSpecificSettings(kind, scenarioFiles);
  return hostSpecificSettings(kind, new Map([[name, text]])).flatMap(({ setting, ...found }) => {
    const { key, value } = found;
    const same = templates.filter((template) => template.key === key);
    if (same.some((template) => template.value === value)) return [];
    const scenarioValues = [...new Set(same.map((template) => template.value))];
    return [{ ...found, setting, scenarioValues, where: lineLocation(file, setting.line) }];
  });
}

const hostSpecificSettings = ({ read, owned }: FileKind, texts: Files) =>
  read(texts).settings.flatMap((setting) => {
    const found = owned(setting);
    return found === undefined ? [] : [{ ...found, setting }];
  });

/**
 * The replacement value, if there is exactly one. If there are several, each machine has its own.
 */
const replacementOf = ({ scenarioValues }: SettingToReplace): string | undefined =>
  scenarioValues.length === 1 ? scenarioValues[0] : undefined;

function translationOf(hostSpecific: SettingToReplace): Translation {
  const value = replacementOf(hostSpecific);
  const { where, key: setting } = hostSpecific;
  return {
    where,
    setting,
    said: maskedValue(hostSpecific),
    ...(value === undefined ? {} : { becomes: value }),
  };
}

/**
 * Rewrites host-specific lines. Line numbers stay the same, because the product's messages refer to
 * them.
 */
function rewritten(file: LayerFile, hostSpecific: readonly SettingToReplace[]): LayerFile {
  if (hostSpecific.length === 0) return file;
  const lines = file.text.split('\n');
  for (const one of hostSpecific) {
    const at = one.setting.line - 1;
    lines[at] = rewrittenLine(lines[at] ?? '', one);
    for (let next = at + 1; file.kind.continues?.test(lines[next] ?? ''); next += 1)
      lines[next] = '';
  }
  return { ...file, text: lines.join('\n') };
}

function rewrittenLine(line: string, hostSpecific: SettingToReplace): string {
  const { written } = hostSpecific.setting;
  const name = written.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll(/\s+/g, '\\s+');
  const begins = new RegExp(`^(\\s*${name}\\s*(?:[=:]\\s*|\\s|$))`, 'i').exec(line);
  const value = replacementOf(hostSpecific);
  if (begins !== null) return value === undefined ? '' : `${begins[1]}${value}`;
  // One of several options in a line: `evs.suspect_timeout=PT5S; base_port=5567`.
  const option = new RegExp(`\\s*${name}\\s*=\\s*[^;"']*;?`, 'i');
  return line.replace(option, value === undefined ? '' : ` ${written}=${value};`);
}

function rejectHostSpecific(what: string, hostSpecific: readonly SettingToReplace[]): void {
  const [first, ...more] = hostSpecific;
  if (first === undefined) return;
  const sets = (one: SettingToReplace) => `${one.where} sets ${one.key} to '${maskedValue(one)}'`;
  if (more.length === 0) {
    throw new UsageError(`${what}: ${sets(first)}, which the harness must set`, {
      hint: hintFor(first),
    });
  }
  throw new UsageError(
    `${what}: ${hostSpecific.length} lines set values that the harness must set:\n${hostSpecific.map((one) => `  ${sets(one)}`).join('\n')}`,
    {
      hint: 'Leave them out, or use the values from fixtures/. For host-specific settings, see docs/reference/gate-files.md.',
    },
  );
}

function assertRequired(what: string, { files }: Layer): void {
  for (const { system, name, text, kind } of files) {
    for (const { line, text: wanted, why } of kind.required ?? []) {
      if (line.test(text)) continue;
      throw new UsageError(`${what}: ${system}/${name} has no line '${wanted}': ${why}`, {
        hint: 'Start from the file of this name in fixtures/. For host-specific settings, see docs/reference/gate-files.md.',
      });
    }
  }
}

/** The value for display. It is masked if its key suggests a password. */
const maskedValue = ({ key, value }: HostSpecificSetting): string =>
  valueWithoutSecrets(key, value);

const hintFor = ({ key, scenarioValues }: SettingToReplace): string =>
  scenarioValues.length === 0
    ? `Leave ${key} out: every machine gets its own. For host-specific settings, see docs/reference/gate-files.md.`
    : `Leave ${key} out, or use the value from fixtures/: ${scenarioValues.join(' or ')}. For host-specific settings, see docs/reference/gate-files.md.`;
