import type {
  ConfigTexts,
  ParsedConfig,
  ParsedSetting,
} from '../../../../model/product/parsed-setting.ts';
import { edgeDefaults } from '../defaults.ts';
import { readNginx } from './parse.ts';
import { type Statement, statementsIn } from './statements.ts';

const FILE = 'nginx.conf';

/**
 * The settings of nginx.conf, without those in nested blocks that only repeat an inherited or
 * default value.
 */
export function readNginxInEffect(texts: ConfigTexts): ParsedConfig {
  const { settings, notUnderstood } = readNginx(texts);
  const all = statementsIn(texts.get(FILE) ?? '') ?? [];
  const left = new Set(placesOf(nginxInEffect(all)));
  const gone = new Set(placesOf(all).filter((place) => !left.has(place)));
  const isGone = ({ file, section, line, name, value }: ParsedSetting) =>
    file === FILE && gone.has(`${section}: ${line} ${name} ${value}`);
  return { settings: settings.filter((one) => !isGone(one)), notUnderstood };
}

/** Each directive with its blocks and its line. */
const placesOf = (all: readonly Statement[], path: readonly string[] = []): readonly string[] =>
  all.flatMap(({ line, name, value, inner }) =>
    inner === undefined
      ? [`${path.join(' / ')}: ${line} ${name} ${value}`]
      : placesOf(inner, [...path, `${name} ${value}`.trim()]),
  );

/**
 * Removes redundant settings from statements. Those directly in `http` and `events` are compared
 * with nginx's defaults elsewhere.
 */
export const nginxInEffect = (all: readonly Statement[]): readonly Statement[] =>
  all.map((one) =>
    one.name === 'http' && one.inner !== undefined
      ? {
          ...one,
          inner: one.inner.map((inner) =>
            withoutInherited(inner, inheritedValues(one.inner, defaults())),
          ),
        }
      : one,
  );

type Values = ReadonlyMap<string, string>;

/** src/http/modules/ngx_http_upstream_keepalive_module.c */
const UPSTREAM: Values = new Map([
  ['keepalive_requests', '1000'],
  ['keepalive_time', '1h'],
  ['keepalive_timeout', '1m'],
]);

/**
 * A block without the values that it inherits anyway. An upstream has settings of the same names
 * with other defaults.
 */
function withoutInherited(block: Statement, around: Values): Statement {
  const { name, inner } = block;
  if (inner === undefined) return block;
  if (name === 'upstream') {
    return { ...block, inner: inner.filter((one) => UPSTREAM.get(one.name) !== one.value) };
  }
  const here = inheritedValues(inner, around);
  return {
    ...block,
    inner: inner
      .filter((one) => one.inner !== undefined || around.get(one.name) !== one.value)
      .map((one) => withoutInherited(one, here)),
  };
}

const inheritedValues = (all: readonly Statement[] = [], around: Values): Values =>
  new Map([
    ...around,
    ...all.flatMap(({ name, value, inner }) =>
      inner === undefined && defaults().has(name) ? [[name, value] as const] : [],
    ),
  ]);

let httpDefaults: Values | undefined;

/** The defaults of the settings that a block inherits individually. */
function defaults(): Values {
  httpDefaults ??= new Map(
    readNginx(edgeDefaults())
      .settings.filter(({ section }) => section === 'http')
      .map(({ name, value }) => [name, value]),
  );
  return httpDefaults;
}
