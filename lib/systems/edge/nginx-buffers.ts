import type { Caveat } from '../../core/caveat.ts';
import type { Texts } from '../../core/found-setting.ts';
import { type Statement, statementsIn } from './nginx-statements.ts';
import { amountOf, NGINX_SIZES } from './units.ts';

const FILE = 'nginx.conf';
const MODULES = ['proxy', 'fastcgi', 'uwsgi', 'scgi'];

/** Sizes that do not fit each other, as each server and location inherits them: ngx_http_proxy_merge_loc_conf. */
export function nginxBuffers(texts: Texts): readonly Caveat[] {
  const found = (statementsIn(texts.get(FILE) ?? '') ?? [])
    .filter(({ name }) => name === 'http')
    .flatMap((http) => inForce(http, []).slice(1))
    .flatMap((said) => MODULES.flatMap((module) => misfitOf(module, said)));
  return [...new Map(found.map((one) => [one.setting.line, one])).values()];
}

type Said = readonly Statement[];

/** Of a block and of each one within it: what those around it say about buffers, then what it says. */
function inForce({ inner = [] }: Statement, around: Said): readonly Said[] {
  const said = [...around, ...inner.filter(({ name }) => name.includes('_buffer'))];
  const blocks = inner.filter(({ name }) => name === 'server' || name === 'location');
  return [said, ...blocks.flatMap((block) => inForce(block, said))];
}

function misfitOf(module: string, said: Said): readonly Caveat[] {
  const [first, others, busy] = ['buffer_size', 'buffers', 'busy_buffers_size'].map((name) =>
    said.findLast((one) => one.name === `${module}_${name}`),
  );
  const [count = '8', size = '4k'] = others?.value.split(' ') ?? [];
  const least = Math.max(bytesOf(first?.value ?? '4k'), bytesOf(size));
  const most = (Number(count) - 1) * bytesOf(size);
  const bytes = busy === undefined ? 2 * least : bytesOf(busy.value);
  const blamed = busy ?? first ?? others;
  if (blamed === undefined || !(bytes < least || bytes > most)) return [];
  const { line, name, value } = blamed;
  const words = `nginx does not start: ${module}_busy_buffers_size (${bytes} bytes) must be at least the largest buffer (${least}), and at most all ${module}_buffers but one (${most})`;
  return [
    { setting: { file: FILE, line, section: '', written: name, name, value }, words, stops: true },
  ];
}

const bytesOf = (text: string): number => amountOf(text, NGINX_SIZES, '') ?? Number.NaN;
