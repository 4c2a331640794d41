import { basename } from 'node:path';
import { unescaped } from '../../../platforms/compose/project/project.ts';
import {
  optionOf,
  type ReadProject,
  type Reference,
} from '../../../platforms/compose/project/secrets.ts';
import { type Line, missingPassword } from '../line.ts';
import type { Recognised } from './recognise.ts';

/** A reference to the first of these variables that a service has, also in its `_FILE` form. */
export function variableOf(nodes: readonly Recognised[], names: RegExp): Reference | undefined {
  for (const { service } of nodes) {
    for (const [name, value] of Object.entries(service.environment ?? {})) {
      if (!value) continue;
      if (names.test(name)) return `$${name}`;
      const isFile = name.endsWith('_FILE') && names.test(name.slice(0, -'_FILE'.length));
      const secret = service.secrets?.find(
        ({ source, target = source }) => basename(target) === basename(value),
      );
      if (isFile && secret !== undefined) return { secret: secret.source };
    }
  }
  return undefined;
}

/** A reference to an option. If its value is a variable that a shell expands, to that variable. */
export function optionIn(
  nodes: readonly Recognised[],
  option: string,
  read: ReadProject,
): Reference | undefined {
  const value = nodes.map(({ service }) => optionOf(option, service, read)).find(Boolean);
  if (value === undefined) return undefined;
  const [, variable] = /^\$\{?(\w+)\}?$/.exec(value) ?? [];
  if (variable === undefined) return value.startsWith('$') ? undefined : { option };
  return variableOf(nodes, new RegExp(`^${variable}$`));
}

/** The files cannot show that a server has no password, so a missing one is marked. */
const present = (values: Readonly<Record<string, Reference | undefined>>): readonly Line[] =>
  Object.entries(values).flatMap(([key, value]) =>
    value !== undefined
      ? { key, value }
      : /password/i.test(key)
        ? missingPassword(key, IF_ANY)
        : [],
  );

const IF_ANY = 'refer to the password, if there is one';
const MISSING = missingPassword('password', IF_ANY);

/** The variables are those of the official images, and of Bitnami's. */
export function mysqlLogin(nodes: readonly Recognised[]): readonly Line[] {
  const named = (suffix: string) => variableOf(nodes, new RegExp(`^(MARIADB|MYSQL)_${suffix}$`));
  const isRootLocal = nodes.some(
    ({ service: { environment = {} } }) =>
      (environment['MARIADB_ROOT_HOST'] ?? environment['MYSQL_ROOT_HOST']) === 'localhost',
  );
  const root = isRootLocal ? undefined : named('ROOT_PASSWORD');
  if (root !== undefined) return present({ user: 'root', password: root });
  if (!isRootLocal && variableOf(nodes, /ALLOW_EMPTY/) !== undefined)
    return present({ user: 'root' });
  const password = named('PASSWORD');
  return password === undefined
    ? [MISSING]
    : present({ user: named('USER'), password, database: named('DATABASE') });
}

export function amqpLogin(
  nodes: readonly Recognised[],
  defined: readonly string[],
  read: ReadProject,
): readonly Line[] {
  const named = (pattern: string, option: string) =>
    variableOf(nodes, new RegExp(`^RABBITMQ_(${pattern})$`)) ?? optionIn(nodes, option, read);
  const [user] = defined;
  // A broker that imports users creates no default user.
  if (
    user !== undefined &&
    !defined.includes('guest') &&
    named('DEFAULT_USER|USERNAME', 'default_user') === undefined
  ) {
    const password = variableOf(nodes, new RegExp(`${RegExp.escape(user)}_PASS(WORD)?$`, 'i'));
    return [
      { key: 'user', value: user },
      password === undefined ? MISSING : { key: 'password', value: password },
    ];
  }
  return present({
    user: named('DEFAULT_USER|USERNAME', 'default_user'),
    password: named('DEFAULT_PASS|PASSWORD', 'default_pass'),
    vhost: named('DEFAULT_VHOST|VHOST', 'default_vhost'),
  });
}

export function redisLogin(
  nodes: readonly Recognised[],
  sentinels: readonly Recognised[],
  read: ReadProject,
): readonly Line[] {
  // Servers and sentinels may mount one folder, so only a sentinel's own text counts for it.
  const hasOwnPassword = sentinels.some(({ command, texts }) =>
    [command, ...texts].some(
      (text) =>
        /sentinel monitor/.test(text) && /^[ \t]*(echo +["']?)?requirepass/m.test(unescaped(text)),
    ),
  );
  return present({
    password:
      variableOf(nodes, /^(REDIS|VALKEY)_PASSWORD$/) ?? optionIn(nodes, 'requirepass', read),
    ...(sentinels.length > 0 && {
      sentinelPassword:
        variableOf(sentinels, /SENTINEL_PASSWORD$/) ??
        (hasOwnPassword ? optionIn(sentinels, 'requirepass', read) : undefined),
    }),
  });
}
