import { isDistinctive, MASK, SECRET_NAME, secretsIn, withoutSecrets } from './secrets.ts';

/** A function that masks these values, also in the forms that they have in URLs, JSON, YAML and Compose's output. */
export function maskerOf(secrets: readonly string[]): (text: string) => string {
  const forms = secrets
    .flatMap((one) => [one, one.replaceAll('$', () => '$$')])
    .flatMap((one) => [
      one,
      encodeURIComponent(one.toWellFormed()),
      JSON.stringify(one).slice(1, -1),
      one.replaceAll("'", "''"),
    ]);
  const alternatives = [...new Set(forms)]
    .toSorted((one, other) => other.length - one.length)
    .map((one) => (isDistinctive(one) ? RegExp.escape(one) : asWord(RegExp.escape(one))));
  const any = alternatives.length === 0 ? undefined : new RegExp(alternatives.join('|'), 'g');
  return (text) => withoutSecrets(any === undefined ? text : text.replace(any, MASK)).text;
}

/** A word also begins after a short option, an escaped line break, or the `-` of a line in a diff. */
const asWord = (pattern: string): string =>
  String.raw`(?<=^|[^\w-]|\s-\w|\\n|\n-)${pattern}(?![\w-])`;

/** Values of switches such as `ALLOW_EMPTY_PASSWORD`. */
const SWITCH = /^(yes|no|true|false|on|off)$/i;

/** Masking a shorter text would destroy the logs. */
const SHORTEST_SECRET = 3;

/** Logs are masked line by line, and a program may print the password of a URL alone. */
export const maskable = (values: readonly string[]): readonly string[] =>
  [...new Set(values)]
    .flatMap((value) => [
      value,
      ...value.split('\n').filter((line) => line.length >= 8),
      ...(/\/\/[^/\s:@]*:([^/\s]+)@/.exec(value)?.slice(1) ?? []),
      ...secretsIn(value),
    ])
    .map((one) => one.trim())
    .filter((one) => one.length >= SHORTEST_SECRET && !SWITCH.test(one));

/** Whether a variable with this name holds a secret. */
export function isSecretName(name: string): boolean {
  const plain = name.replace(/(_?\d+|_OLD|_NEW)$/i, '');
  return SECRET_NAME.test(plain) || /_PWD$|(^|_)(PASS|PW|KEY|AUTH|SALT|PIN)$/i.test(plain);
}
