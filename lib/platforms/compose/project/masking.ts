import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { isSecretName, maskable } from '../../../core/text/masker.ts';
import { secretsIn, withoutSecrets } from '../../../core/text/secrets.ts';
import { configurationTexts, textOf } from '../../../core/user-files/mounted-files.ts';
import type { ComposeSource, ReadProject } from './plan.ts';
import { escaped, type Project, unescaped } from './project.ts';
import { variablesOf } from './resolve.ts';
import { defaultValues, outsideVariables, type Variable } from './variables.ts';

/**
 * The values that reports must not show: the given credentials, the project's `secrets`, its variables with a name
 * such as `*_PASSWORD`, every other value from outside its Compose files that is not an ordinary setting, and the
 * passwords in its mounted files.
 */
export function secretsOf(read: ReadProject, credentials: readonly string[]): readonly string[] {
  const { project, source, files } = read;
  const secrets = Object.values(project.secrets);
  const secretFiles = secrets.flatMap(({ file }) => (file === undefined ? [] : unescaped(file)));
  const inFiles = configurationTexts(files, SEARCHED_BYTES).flatMap((text) =>
    secretsIn(text)
      .filter((one) => !one.startsWith('$'))
      .slice(0, MOST_IN_FILES),
  );
  return maskable([
    ...credentials,
    ...[...writtenVariables(project), ...defaultValues(source)].flatMap(([name, value]) =>
      isSecretName(name) ? value : [],
    ),
    ...secretVariables(source, project),
    ...textsIn(project.services).flatMap((text) => secretsIn(unescaped(text))),
    ...variablesOf(
      source,
      secrets.flatMap(({ environment }) => environment ?? []),
    ).values(),
    ...files
      .filter(({ path }) => secretFiles.includes(path) || /cookie$/.test(path))
      .flatMap((file) => textOf(file)?.split(/\r?\n/) ?? []),
    ...[...new Set(inFiles)].slice(0, MOST_IN_FILES),
  ]);
}

/** As much as is known of a project that Compose rejects. Its message may quote a value. */
export const secretsOfRejected = (source: ComposeSource): readonly string[] =>
  maskable(secretVariables(source, undefined));

/** Mounted data may be large, and full of tokens. Those are still masked wherever their name precedes them. */
const SEARCHED_BYTES = 8 * 2 ** 20;
const MOST_IN_FILES = 1_000;

const writtenVariables = ({ services }: Project): readonly Variable[] =>
  Object.values(services)
    .flatMap(({ environment = {}, build }) => [environment, Object(build?.['args'])])
    .flatMap((variables) => Object.entries(variables))
    .flatMap(([name, value]) =>
      typeof value === 'string' ? [[name, unescaped(value)] as const] : [],
    );

/** A value from outside is secret unless it is plainly a setting, whatever its name is and wherever it is used. */
function secretVariables(source: ComposeSource, project: Project | undefined): readonly string[] {
  const names = new Set(project === undefined ? [] : namesIn(project).flatMap(partsOf));
  const texts = [...new Set(textsIn(project))];
  const isSetting = (value: string): boolean =>
    (PATH.test(value) ||
      (isAbsolute(value) && existsSync(value)) ||
      partsOf(value).every((part) => names.has(part) || ORDINARY.some((one) => one.test(part)))) &&
    withoutSecrets(value).text === value &&
    !texts.some((text) => isPasswordIn(text, value));
  return outsideVariables(source, project).flatMap(([name, value]) =>
    !isSecretName(name) && (value.length < 4 || isSetting(value)) ? [] : value,
  );
}

const partsOf = (value: string): readonly string[] => value.split(/[\s,;:=/@"'[\]]+/);

/** A key in base64 may begin with a slash too, but its parts are long, and mix both cases. */
const PATH = /^(?:~|\.{1,2})?(?:\/(?:[a-z\d_.-]*|[\w.-]{1,12}))+$/;

/** The parts of values that a reader needs, and that also occur in logs for other reasons. */
const ORDINARY: readonly RegExp[] = [
  // Anything short: eth0, R1
  /^[\w.*+-]{0,4}$/,
  // A port, a size or a time: 6379, 256mb, 1m30s
  /^-{0,2}(?:\d{1,12}(?:\.\d+)?(?:[kmgt]i?b?|b|[num]?s|h|d|%)?)$|^(?:\d{1,3}[hms])+$/i,
  // A version or an IPv4 address: 7.2.4-alpine, 12-slim, 192.0.2.1
  /^v?\d{1,8}(?:\.\d{1,8})*(?:[-+_][a-z]{1,12}[\d.]{0,6})*$/,
  // A word or two: everysec, unless-stopped, Berlin
  /^(?:[A-Z]?[a-z_-]{1,15}|[A-Z_-]{1,15})$/,
  // A numbered name: debian-12
  /^[a-z]{1,12}-\d{1,2}(?:\.\d{1,2})*$/,
  // An option: --min-replicas-to-write, -Xmx512m
  /^--[a-z_-]+$|^-X[a-z]+\d+[kmg]$/,
  // A host name or a file name: db-1.example.org, redis.conf
  /^(?:[a-z][a-z_-]{0,23}\d{0,3}\.)+[a-z]{2,10}$/,
];

/** What a project is made of. These names appear in every report. */
const namesIn = ({ name, services, networks, volumes }: Project): readonly string[] => [
  name,
  ...Object.keys({ ...services, ...networks, ...volumes }),
  ...Object.values(services).flatMap((service) => [
    ...[service.image ?? [], service.hostname ?? [], service.container_name ?? []].flat(),
    ...Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []),
    ...(service.volumes ?? []).flatMap(({ source = '', target }) => [source, target]),
    service.build?.context ?? '',
  ]),
];

/** The strings of a project. A list of words is one command line, and a key comes before its value. */
function textsIn(value: unknown, key = ''): readonly string[] {
  if (typeof value === 'string') return [`${key}=${value}`];
  if (Array.isArray(value) && value.every((word) => typeof word === 'string'))
    return [value.join(' ')];
  return Object.entries(Object(value)).flatMap(([name, inner]) => textsIn(inner, name));
}

/** Whether a value is in the place of a password, so that it is one even if it is an ordinary word. */
function isPasswordIn(text: string, value: string): boolean {
  const [first = '', ...rest] = text.split(escaped(value));
  if (rest.length === 0 || /^\d{1,5}$/.test(value)) return false;
  return [first, ...rest].slice(0, -1).some((before, index) => {
    const after = rest[index] ?? '';
    if (/^[\w-]/.test(after)) return false;
    const [, name = ''] = /([\w.-]+)["']?[ \t=:]+["']?$/.exec(before.slice(-100)) ?? [];
    return (
      isSecretName(name) ||
      /\buser\b.*[ "']>$|(?:-cli|mysql\w*|mariadb)\b.* (?:-a +["']?|-p["']?)$|AUTH +$/.test(
        before,
      ) ||
      (/\/\/[^/\s:@]*:$/.test(before) && after.startsWith('@'))
    );
  });
}
