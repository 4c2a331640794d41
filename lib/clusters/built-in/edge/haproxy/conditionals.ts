import { isOlder } from '../../../../core/text/versions.ts';
import type { ParseProblem } from '../../../../model/product/parsed-setting.ts';

/** haproxy.cfg without its inactive branches, and the conditional lines that HAProxy rejects. */
export interface ActiveLines {
  /** Line numbers are unchanged. */
  readonly text: string;
  readonly notUnderstood: readonly Omit<ParseProblem, 'file'>[];
}

/** A block from .if to .endif. */
interface Block {
  readonly line: number;
  /** Which branch is active: this one (`read`), an earlier one (`over`), or none yet (`open`). */
  state: 'read' | 'over' | 'open';
}

/**
 * Selects the branches that HAProxy 2.6 on Debian 12 would read (configuration manual, 2.4,
 * "Conditional blocks").
 */
export function activeLines(text: string): ActiveLines {
  // Most files have no conditional blocks.
  if (!/^\s*\./m.test(text)) return { text, notUnderstood: [] };
  const notUnderstood: Omit<ParseProblem, 'file'>[] = [];
  const blocks: Block[] = [];
  const variables = new Map<string, string>();
  const lines = text.split('\n').map((line, index) => {
    const place = { line: index + 1 };
    const isRead = () => blocks.every(({ state }) => state === 'read');
    const [, word, rest = ''] = /^\s*\.(\w+)\s*(.*?)\s*(?:#.*)?$/.exec(line) ?? [];
    if (word === undefined) {
      const [, name, value = ''] = /^\s*(?:pre)?setenv\s+(\S+)\s+"?(.*?)"?\s*$/.exec(line) ?? [];
      if (name !== undefined && isRead()) variables.set(name, value);
      return isRead() ? line : '';
    }
    const refuse = (why: string) => {
      notUnderstood.push({ ...place, why });
      return line;
    };
    const holds = () => isTrue(rest, variables);
    if (word === 'if') {
      const isSeen = isRead();
      const value = isSeen ? holds() : false;
      blocks.push({ ...place, state: value === true ? 'read' : isSeen ? 'open' : 'over' });
      return value === undefined ? refuse('a condition that HAProxy 2.6 does not support') : '';
    }
    const block = blocks.at(-1);
    if (/^(elif|else|endif)$/.test(word)) {
      if (block === undefined) return refuse(`.${word} without .if`);
      if (word === 'endif') blocks.pop();
      else if (block.state !== 'open') block.state = 'over';
      else if (word === 'else' || holds() === true) block.state = 'read';
      return '';
    }
    // The other directives only print a message (.notice), except .alert, which stops HAProxy.
    return word === 'alert' && isRead() ? refuse('an .alert, which stops HAProxy') : '';
  });
  for (const { line } of blocks) notUnderstood.push({ line, why: '.if without .endif' });
  return { text: lines.join('\n'), notUnderstood };
}

type Variables = ReadonlyMap<string, string>;

/**
 * Evaluates a condition. An empty one is false. Undefined if HAProxy does not support it either.
 */
function isTrue(condition: string, variables: Variables): boolean | undefined {
  if (condition === '') return false;
  const reported = condition
    .replaceAll(/\$\{?(\w+)\}?/g, (_, name) => variables.get(name) ?? '')
    .replaceAll(/["']/g, '');
  let left = reported.replaceAll(/(\w+)\(([^()]*)\)/g, (_, name, words) =>
    digitOf(
      PREDICATES[name]?.(
        words.split(',').map((one: string) => one.trim()),
        variables,
      ),
    ),
  );
  while (/\([^()]*\)/.test(left)) {
    left = left.replaceAll(/\(([^()]*)\)/g, (_, inner) => digitOf(evaluateFlat(inner)));
  }
  return evaluateFlat(left);
}

/** An unknown term becomes `?`, which makes the whole expression unknown. */
const digitOf = (value: boolean | undefined): string =>
  value === undefined ? '?' : value ? '1' : '0';

/** Evaluates an expression without parentheses; && has higher precedence than ||. */
function evaluateFlat(text: string): boolean | undefined {
  if (!/^\s*(!\s*)*\d+(\s*(&&|\|\|)\s*(!\s*)*\d+)*\s*$/.test(text)) return undefined;
  const holds = (term: string) =>
    Number(/\d+/.exec(term)) > 0 !== (term.split('!').length % 2 === 0);
  return text.split('||').some((all) => all.split('&&').every(holds));
}

type Predicate = (words: readonly string[], variables: Variables) => boolean;

/** src/cfgcond.c */
const PREDICATES: Readonly<Record<string, Predicate>> = {
  defined: ([name = ''], variables) => variables.has(name),
  feature: ([name = '']) => FEATURES.has(name),
  streq: ([one, other]) => one === other,
  strneq: ([one, other]) => one !== other,
  version_atleast: ([version = '']) => !isOlder(VERSION, version),
  version_before: ([version = '']) => isOlder(VERSION, version),
};

const VERSION = '2.6.12';

/** `haproxy -vv`, "Feature list". */
const FEATURES = new Set([
  'ACCEPT4',
  'BACKTRACE',
  'CPU_AFFINITY',
  'CRYPT_H',
  'DL',
  'EPOLL',
  'GETADDRINFO',
  'LIBCRYPT',
  'LINUX_SPLICE',
  'LINUX_TPROXY',
  'LUA',
  'NETFILTER',
  'NS',
  'OPENSSL',
  'OT',
  'PCRE2',
  'PCRE2_JIT',
  'POLL',
  'PRCTL',
  'PROMEX',
  'RT',
  'SLZ',
  'SYSTEMD',
  'TFO',
  'THREAD',
  'THREAD_DUMP',
  'TPROXY',
]);
