import type { Caveat } from '../../core/caveat.ts';
import type { Texts } from '../../core/found-setting.ts';
import { everyOf, type Statement, statementsIn } from './nginx-statements.ts';
import { SWITCHES } from './nginx-switches.ts';

const FILE = 'nginx.conf';

/** What nginx ends at beside values that are none of a kind: each was tried with 1.22.1 (`nginx -t`). */
export function nginxForms(texts: Texts): readonly Caveat[] {
  const all = statementsIn(texts.get(FILE) ?? '') ?? [];
  const zones = new Set(
    everyOf(all).flatMap(({ value }) => /\bzone=(\w+):/.exec(value)?.[1] ?? []),
  );
  return everyOf(all).flatMap((one) => {
    const why = whyNot(one, zones);
    if (why === undefined) return [];
    const { line, name, value } = one;
    const setting = { file: FILE, line, section: '', written: name, name, value };
    return [{ setting, words: `nginx does not start with ${name} ${value}: ${why}`, stops: true }];
  });
}

/** Behind the address of an upstream's server. */
const PARAMETER = /^((weight|max_conns|max_fails)=\d+|fail_timeout=\d+\w*|backup|down)$/;

const NUMBERS = /^(worker_(connections|rlimit_nofile)|keepalive(_requests)?|gzip_comp_level)$/;

function whyNot({ name, value, inner }: Statement, zones: ReadonlySet<string>): string | undefined {
  if (inner !== undefined || value.includes('$')) return undefined;
  if (SWITCHES.has(name) && !/^(on|off)$/i.test(value)) return 'expected on or off';
  if (NUMBERS.test(name) && !/^\d+$/.test(value)) return 'expected a number';
  if (name === 'worker_processes' && !/^(auto|\d+)$/.test(value))
    return 'expected auto or a number';
  if (name === 'gzip_comp_level' && !/^[1-9]$/.test(value)) return 'expected 1 to 9';
  if (name === 'server') {
    const other = value
      .split(' ')
      .slice(1)
      .find((word) => !PARAMETER.test(word));
    if (other !== undefined) return `a server has no ${other.split('=')[0]} there`;
  }
  const [, zone = ''] = /^limit_(?:req|conn) .*?(?:zone=)?(\w+)/.exec(`${name} ${value}`) ?? [];
  return zone !== '' && !zones.has(zone) ? 'there is no such zone' : undefined;
}
