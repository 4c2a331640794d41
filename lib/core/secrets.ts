/** What stands in a secret's place. */
export const MASK = '***';

/** Ends of names of settings whose value is nobody else's business. */
const NAMES =
  'p[as]{1,4}[wor]{1,4}d|passphrase|[_-]pass|(?:user|root|admin)pass|requirepass|masterauth|secret|cookie|token|credential|sst_auth|(?:api|private|access|encrypt|encryption|secret|hmac)[_-]?keys?';

/** Settings that people type by hand. */
const TYPED = [
  ...['password', 'requirepass', 'masterauth', 'auth-pass', 'auth_pass', 'sentinel-pass'],
  ...['user_pass', 'default_pass', 'admin_token', 'wsrep_sst_auth', 'tls-key-file-pass'],
];

/** A word with one letter too many, too few or another one, or with two in the wrong order. */
const misspelt = (word: string): string =>
  [...word].map((_, at) => `${word.slice(0, at)}[\\w-]{0,3}${word.slice(at + 2)}`).join('|');

const MISSPELT = TYPED.map(misspelt).join('|');

/** `db_password`, `requirepass`: the whole name. */
export const SECRET_NAME = new RegExp(`(?:${NAMES}|\\b(?:${MISSPELT}))$`, 'i');

interface Pattern {
  /** What it finds, in words for people. */
  readonly what: string;
  /** The first group stays, the last one does; what is between is the secret. */
  readonly find: RegExp;
}

/** A word, or words in quotes, whose end may be missing. */
const VALUE = String.raw`(?:"[^"\n]*"?|'[^'\n]*'?|(?:\\[^\n]|\S)+)`;

/** Ends of names of headers and variables whose value is nobody else's business. */
const TELLING = `(?:${NAMES}|key|auth|authorization)`;

/** Where a line of a file begins, also in a difference of two, and after the file's name. */
const BEGINS = String.raw`^[+-]?\s*(?:[^\s:]+: )?`;

/** Corosync's `token` is a time: a few digits are nobody's secret under that name alone. */
const NO_TIME = String.raw`(?!token[ \t]*[=:]?[ \t]*["']?\d{1,6}(?:m?s)?(?![\w.+/=-]))`;

/** `db_password = secret`, in whatever a setting is written. */
const assigned: Pattern = {
  what: 'a password',
  find: new RegExp(
    String.raw`((?:\b${NO_TIME}[\w.-]*(?:${NAMES})|(?<![\w.-])pass)[ \t]*["']?[ \t]*[=:][ \t]*["']?)(?![{[]|\*\*\*)(?:(?<=")[^"\n]+|(?<=')[^'\n]+|[^\s"',;<>&\\]+)()`,
    'gi',
  ),
};

const patterns: readonly Pattern[] = [
  {
    what: 'a private key',
    find: /(-----BEGIN [A-Z ]*PRIVATE KEY-----)[\s\S]*?(-----END [A-Z ]*PRIVATE KEY-----|$)/g,
  },
  { what: 'an account in an address', find: /(\/\/)[^/@\s"'\\]+(@)/g },
  // rabbit://user:password@one,user:password@other/
  { what: 'an account in an address', find: /(,[\w.%-]+:)[^/@\s,"'\\]+(@)/g },
  {
    what: 'an authorization',
    find: /(\b(?:bearer|basic)[ \t]+)(?=[\w.~-]*[\d+/=])[\w.+/=~-]{8,}()/gi,
  },
  { what: 'a token', find: /(\b)(?:gAAAA[\w-]{20,}|eyJ[\w-]+\.[\w-]+\.[\w-]+)=*()/g },
  { what: 'a cephx key', find: /(\b)AQ[\w+/]{36,}={0,2}()/g },
  { what: 'a password', find: /(\bidentified[ \t]+by[ \t]+(?:password[ \t]+)?["'])[^"']+(["'])/gi },
  // Where the name of the primary is missing, the password stands in its place.
  {
    what: 'a password',
    find: /(\bsentinel[ \t]+auth-pass[ \t]+)(?!\*\*\*)(?:"[^"\n]*"?|'[^'\n]*'?|[^\s"']+?)((?=:?[ \t]*$|: ))/gim,
  },
  {
    what: 'a password',
    find: /(\bsentinel[ \t]+(?:auth-pass[ \t]+(?!\*\*\*)\S+|sentinel-pass)[ \t]+)(?:"[^"\n]*"?|'[^'\n]*'?|\S+)()/gi,
  },
  {
    what: 'a password',
    find: /(^[+-]?\s*(?:[^\s:]+: )?(?:requirepass|masterauth|auth_pass|user_pass|tls-key-file-pass)[ \t]+)(?![=:])(?:"[^"\n]*"?|'[^'\n]*'?|\S+)()/gim,
  },
  // Redis: user worker on >password #digest ~* +@all
  { what: 'a password', find: /((?<=^[+-]?\s*user\s[^\n]*\s)[>#<!])(?:"[^"\n]*"|\S+)()/gim },
  // HAProxy
  {
    what: 'a password',
    find: /(\buser[ \t]+\S+[ \t]+[\w-]*password[ \t]+)\S+()/gi,
  },
  { what: 'a password', find: /(\bstats[ \t]+au\w*[ \t]+[^\s:]+:)\S+()/gi },
  // A check that logs in to Redis: tcp-check send AUTH\ password\r\n
  { what: 'a password', find: /(\bsend(?:-lf)?[ \t]+["']?AUTH\\?[ \t]+)(?!\*\*\*)[^\n]+()/gi },
  // Erlang: {default_pass, <<"password">>}
  {
    what: 'a password',
    find: new RegExp(
      String.raw`(\{\s*'?(?:[\w-]*(?:${NAMES})|pass)'?\s*,\s*(?:<<)?")[^"\n]+(")`,
      'gi',
    ),
  },
  // Redis: who knows the new name may use the command; without one, nobody may.
  {
    what: 'the name of a command',
    find: new RegExp(
      String.raw`(\b(?:sentinel[ \t]+rename-command[ \t]+\S+|rename-command)[ \t]+\S+[ \t]+)(?!""|'')${VALUE}()`,
      'gi',
    ),
  },
  // A value of several words may have lost its quotes.
  {
    what: 'a header',
    find: new RegExp(
      String.raw`(\b(?:\w*[-_]header|hdr)[ \t]+["']?[\w-]*${TELLING}["']?[ \t]+)(?!\*\*\*)(?:"[^"\n]*"?|'[^'\n]*'?|[^\n]+)()`,
      'gi',
    ),
  },
  // HAProxy: { req.hdr(X-Token) -m str abc }; nginx: set $token abc;
  {
    what: 'a token',
    find: new RegExp(
      String.raw`(\bhdr\w*\(["']?[\w-]*${TELLING}["']?\)[ \t]+(?:-\w+[ \t]+(?:str[ \t]+)?)*|\bset[ \t]+\$\w*${TELLING}[ \t]+)(?!\*\*\*|-|str\s)${VALUE}()`,
      'gi',
    ),
  },
  // What programs of checks are told.
  {
    what: 'a password',
    find: /(\s(?:-u|--user|--proxy-user)(?:[ \t]+|=)["']?[^\s:"']+:)[^\s"']+()/g,
  },
  {
    what: 'a password',
    find: new RegExp(
      String.raw`(\b(?:mysql|mariadb)[\w-]*\b[^\n|;]*?\s-p|\bredis-cli\b[^\n|;]*?\s(?:-a|--pass)[ \t]+)(?!\*\*\*)(?=\S)${VALUE}()`,
      'g',
    ),
  },
  // What a module or a script is told is its own affair.
  {
    what: 'what a program is told',
    find: new RegExp(
      String.raw`(\b(?:loadmodule|lua-load(?:-per-thread)?|runs the module)[ \t]+${VALUE}[ \t]+)[^\s][^\n]*()`,
      'gi',
    ),
  },
  // Pacemaker: <nvpair name="passwd" value="..."/>, in either order
  {
    what: 'a password',
    find: new RegExp(
      String.raw`(<nvpair\b(?=[^<]*?\bname=["'][\w.-]*(?:${NAMES}|community)["'])[^<]*?\bvalue=["'])(?!\*\*\*)(?:(?<=")[^"]+|(?<=')[^']+)()`,
      'gi',
    ),
  },
  {
    what: 'a password',
    find: new RegExp(String.raw`(\bcommunity[ \t]*=[ \t]*)(?!\*\*\*)${VALUE}()`, 'g'),
  },
  // Corosync
  { what: 'a key', find: new RegExp(String.raw`(${BEGINS}key:[ \t]*)\S{32,}()`, 'gm') },
  // Ceph
  { what: 'a key', find: /(^[+-]?[ \t]*key[ \t]*=[ \t]*)[^\s][^\n]*()/gim },
  // OpenStack's profiler takes a list of them.
  { what: 'a key', find: /(\bhmac_keys[ \t]*=[ \t]*)(?!\*\*\*)\S[^\n]*()/gi },
  assigned,
  // Without the sign that its file wants, or with a slip of the pen. HAProxy's cookie is none.
  {
    what: 'a password',
    find: new RegExp(
      String.raw`(${BEGINS}(?!cookie\s|token \+)${NO_TIME}[\w.-]*(?:${NAMES})[ \t]+)(?![=:\s]|[^\n]*\*\*\*)[^\n]+()`,
      'gim',
    ),
  },
  {
    what: 'a password',
    find: new RegExp(
      String.raw`(${BEGINS}(?:sentinel[ \t]+)?(?:${MISSPELT})(?:[ \t]*[=:][ \t]*|[ \t]+))(?![=:\s]|[^\n]*\*\*\*)[^\n]+()`,
      'gim',
    ),
  },
];

/** Text without its secrets, and what was found of them. */
export interface Masked {
  readonly text: string;
  readonly found: readonly string[];
}

/**
 * Masks what looks like a secret: passwords and tokens by the name of their setting, keys by their form. What
 * neither a name nor a form gives away, nobody can find; `known` are secrets that were found elsewhere.
 */
export function withoutSecrets(text: string, known: readonly string[] = []): Masked {
  const found: string[] = [];
  let left = text;
  for (const { what, find } of patterns) {
    left = left.replace(find, (...[, before, after]: readonly string[]) => {
      found.push(what);
      return `${before}${MASK}${after}`;
    });
  }
  for (const secret of known) {
    const parts = left.split(secret);
    found.push(...parts.slice(1).map(() => 'a secret of the configuration'));
    left = parts.join(MASK);
  }
  return { text: left, found };
}

/** A value of JSON without its secrets: those that their key names, and those in texts. */
export function valueWithoutSecrets<T>(
  value: T,
  known: readonly string[] = [],
): { readonly value: T; readonly found: readonly string[] } {
  const found: string[] = [];
  const walk = (one: unknown, key: string): unknown => {
    if (typeof one === 'string') {
      if (SECRET_NAME.test(key) && one !== '' && one !== MASK) {
        found.push('a password');
        return MASK;
      }
      const masked = withoutSecrets(one, known);
      found.push(...masked.found);
      return masked.text;
    }
    if (Array.isArray(one)) return one.map((item) => walk(item, key));
    if (typeof one !== 'object' || one === null) return one;
    return Object.fromEntries(
      Object.entries(one).map(([name, inner]) => [name, walk(inner, name)]),
    );
  };
  return { value: walk(value, '') as T, found };
}

/**
 * The secrets of a text themselves, to be found elsewhere. An ordinary word is none of them: where a
 * password is the name of a product, that stays readable everywhere else.
 */
export function secretsIn(text: string): readonly string[] {
  const values = [...text.matchAll(assigned.find)].map(([whole, before = '']) =>
    whole.slice(before.length),
  );
  return [...new Set(values.filter(isTelling))];
}

/** Whether a secret is like no ordinary word, and can be looked for elsewhere. */
export const isTelling = (secret: string): boolean =>
  secret.length >= 8 && !/^[a-z]+$/i.test(secret);
