import type { Texts } from '../../core/found-setting.ts';
import { readHaproxyInEffect } from './haproxy-in-effect.ts';
import { nginxInEffect } from './nginx-in-effect.ts';
import { type Statement, statementsIn } from './nginx-statements.ts';
import { readKeepalived } from './read-keepalived.ts';

/** What HAProxy's proxies say by the order of their lines: rules, and servers. */
export const orderOfHaproxy = (texts: Texts): readonly string[] =>
  readHaproxyInEffect(texts)
    .settings.filter(({ name, written }) => RULES.test(name) || /^server \S+$/.test(written))
    .map(({ section, name, value }) => `${section}: ${name} ${value}`)
    .toSorted((one, other) => (sectionOf(one) < sectionOf(other) ? -1 : 1));

const sectionOf = (line: string): string => line.split(': ')[0] ?? '';

const RULES = /^(acl|use_backend|use-server|redirect|http-|tcp-|stick|capture)/;

/** Lists of addresses and of routes are added in their order; everything else in a block of keepalived's is said once. */
const LISTS = /(virtual_ipaddress(_excluded)?|virtual_routes|virtual_rules|static_\w+)$/;

export const orderOfKeepalived = (texts: Texts): readonly string[] =>
  readKeepalived(texts)
    .settings.filter(({ section }) => LISTS.test(section))
    .map(({ section, name, value }) => `${section}: ${name} ${value}`);

/** Directives of nginx's that are carried out, or looked at, one after the other; so are blocks. */
const STEPS = /^(if|set|rewrite|return|break|allow|deny|add_header|include|access_log|error_page)$/;

/** What nginx.conf says by the order of its lines, and which block says it where several are called the same. */
export function orderOfNginx(texts: Texts): readonly string[] {
  const all = nginxInEffect(statementsIn(texts.get('nginx.conf') ?? '') ?? []);
  // Plain settings of these are known by their names.
  const isOnce = ({ name, inner }: Statement) =>
    inner !== undefined && /^(http|events)$/.test(name);
  return [
    ...all.filter(isOnce).flatMap(({ inner = [] }) => stepsOf(inner.filter(isStep))),
    ...stepsOf(all.filter((one) => isStep(one) && !isOnce(one))),
  ];
}

const isStep = ({ name, inner }: Statement): boolean => inner !== undefined || STEPS.test(name);

function stepsOf(all: readonly Statement[]): readonly string[] {
  const plain = all.filter((one) => !isStep(one)).map(({ name, value }) => `${name} ${value}`);
  const steps = all
    .filter(isStep)
    .map(({ name, value, inner }) =>
      [name, value, ...(inner === undefined ? [] : ['{', ...stepsOf(inner), '}'])].join(' '),
    );
  return [...plain.toSorted(), ...steps];
}
