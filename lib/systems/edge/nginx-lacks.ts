import type { Caveat } from '../../core/caveat.ts';
import type { Texts } from '../../core/found-setting.ts';
import { everyOf, type Statement, statementsIn, stopsAt } from './nginx-statements.ts';
import { zoneMadeBy, zoneUsedBy } from './nginx-zones.ts';

const FILE = 'nginx.conf';

/** Files that say nothing of servers, of those that most configurations include. */
const HARMLESS = /(mime\.types|_params|modules-enabled\/\*\.conf)$/;

/** What something needs, and no line says: servers, a certificate, a format, a zone (1.22.1, `nginx -t`). */
export function nginxLacks(texts: Texts): readonly Caveat[] {
  const all = statementsIn(texts.get(FILE) ?? '') ?? [];
  return isWhole(all)
    ? lacksIn(all).map((one) => ({ ...one, words: `nginx does not start: ${one.words}` }))
    : [];
}

const isWhole = (all: readonly Statement[]): boolean =>
  everyOf(all).every(({ name, value }) => name !== 'include' || HARMLESS.test(value));

function lacksIn(all: readonly Statement[]): readonly Caveat[] {
  const http = all.find(({ name }) => name === 'http')?.inner ?? [];
  const formats = http.flatMap(({ name, value }) =>
    name === 'log_format' ? value.split(' ')[0] : [],
  );
  const zones = http.map(zoneMadeBy);
  return everyOf(http).flatMap((one) => {
    const why =
      emptyUpstream(one) ??
      plainServer(one, http) ??
      unknownFormat(one, formats) ??
      unknownZone(one, zones);
    return why === undefined ? [] : [stopsAt(one, why)];
  });
}

const has = (all: readonly Statement[] | undefined, name: string): boolean =>
  all?.some((one) => one.name === name) === true;

const emptyUpstream = ({ name, value, inner }: Statement): string | undefined =>
  name === 'upstream' && inner !== undefined && !has(inner, 'server')
    ? `upstream ${value} has no server`
    : undefined;

function plainServer({ name, inner }: Statement, http: readonly Statement[]): string | undefined {
  if (name !== 'server' || inner === undefined) return undefined;
  const speaksTls = inner.some((one) => one.name === 'listen' && /\sssl\b/.test(one.value));
  const isSure = [inner, http].some(
    (block) => has(block, 'ssl_certificate') || has(block, 'ssl_reject_handshake'),
  );
  return speaksTls && !isSure ? 'a server listens with ssl, and has no ssl_certificate' : undefined;
}

function unknownFormat(
  { name, value }: Statement,
  formats: readonly (string | undefined)[],
): string | undefined {
  const format = name === 'access_log' ? value.split(' ')[1] : undefined;
  if (format === undefined || /[=$]/.test(format) || format === 'combined') return undefined;
  return formats.includes(format)
    ? undefined
    : `access_log names log_format ${format}, and there is none`;
}

function unknownZone(one: Statement, zones: readonly (string | undefined)[]): string | undefined {
  const zone = zoneUsedBy(one);
  return zone === undefined || zones.includes(zone)
    ? undefined
    : `${one.name} names zone ${zone}, and there is none`;
}
