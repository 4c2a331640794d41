import type { ConfigTexts } from '../../core/product/parsed-setting.ts';
import { readHaproxyInEffect } from './haproxy/effective.ts';
import { readKeepalived } from './keepalived/parse.ts';
import { nginxInEffect } from './nginx/effective.ts';
import { type Statement, statementsIn } from './nginx/statements.ts';

/** The lines of HAProxy's proxies whose order matters: rules and servers. */
export const orderOfHaproxy = (texts: ConfigTexts): readonly string[] =>
  readHaproxyInEffect(texts)
    .settings.filter(({ name, written }) => RULES.test(name) || /^server \S+$/.test(written))
    .map(({ section, name, value }) => `${section}: ${name} ${value}`)
    .toSorted((one, other) => (sectionOf(one) < sectionOf(other) ? -1 : 1));

const sectionOf = (line: string): string => line.split(': ')[0] ?? '';

const RULES = /^(acl|use_backend|use-server|redirect|http-|tcp-|stick|capture)/;

/**
 * Order matters in lists of addresses and routes. All other keepalived settings appear once per
 * block.
 */
const LISTS = /(virtual_ipaddress(_excluded)?|virtual_routes|virtual_rules|static_\w+)$/;

export const orderOfKeepalived = (texts: ConfigTexts): readonly string[] =>
  readKeepalived(texts)
    .settings.filter(({ section }) => LISTS.test(section))
    .map(({ section, name, value }) => `${section}: ${name} ${value}`);

/** nginx directives that are evaluated in order, as blocks are. */
const STEPS = /^(if|set|rewrite|return|break|allow|deny|add_header|include|access_log|error_page)$/;

/**
 * The lines of nginx.conf whose order matters, with their blocks, to distinguish blocks of the same
 * name.
 */
export function orderOfNginx(texts: ConfigTexts): readonly string[] {
  const all = nginxInEffect(statementsIn(texts.get('nginx.conf') ?? '') ?? []);
  // The plain settings of these blocks are compared by name.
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
