import { BlockList, isIPv4 } from 'node:net';
import { seededRandom } from '../../../core/async/random.ts';
import { UsageError } from '../../../core/errors/errors.ts';

/** The range that RFC 2544 sets aside for benchmarks: no user's network collides with it. */
const RANGE = '198.18.0.0/15';
const SUBNETS = 512;
/**
 * Runs never pick the first subnets, because the Compose file uses them and cannot choose others.
 */
const KEPT_FREE = 32;

/** A /24 of the benchmark range, by number from 0 to 511. */
export const subnetNumber = (number: number): string =>
  `198.${18 + Math.floor(number / 256)}.${number % 256}.0/24`;

/** Yields every /24 that a run may use. The start depends on its name, which spreads runs out. */
export function* subnetsFor(run: string): Generator<string> {
  const count = SUBNETS - KEPT_FREE;
  const start = Math.floor(seededRandom(0, run).next() * count);
  for (let offset = 0; offset < count; offset += 1) {
    yield subnetNumber(KEPT_FREE + ((start + offset) % count));
  }
}

/** The address of the nth machine, counted from 1, in a /24. */
export const machineAddress = (subnet: string, number: number): string =>
  subnet.replace(/\.0\/24$/, `.${10 + number}`);

/** The address of this host in a /24, which Docker assigns to the network's bridge. */
export const gatewayAddress = (subnet: string): string => subnet.replace(/\.0\/24$/, '.1');

/** Checks a subnet that a user asks for. */
export function parseSubnet(text: string): string {
  const [address = '', bits] = text.split('/');
  const range = new BlockList();
  range.addSubnet('198.18.0.0', 15, 'ipv4');
  if (isIPv4(address) && address.endsWith('.0') && bits === '24' && range.check(address))
    return text;
  throw new UsageError(`BLACKSTART_SUBNET: expected a /24 of ${RANGE}, found '${text}'`, {
    hint: 'For example BLACKSTART_SUBNET=198.18.70.0/24; without it a free one is chosen.',
  });
}

/** Whether two subnets share addresses. */
export function overlaps(one: string, other: string): boolean {
  return contains(one, other) || contains(other, one);
}

function contains(outer: string, inner: string): boolean {
  const [address = '', bits = '32'] = outer.split('/');
  const [candidate = ''] = inner.split('/');
  if (!isIPv4(address) || !isIPv4(candidate)) return false;
  const list = new BlockList();
  list.addSubnet(address, Number(bits), 'ipv4');
  return list.check(candidate);
}
