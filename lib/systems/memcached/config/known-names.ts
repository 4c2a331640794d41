import type { KnownNames } from '../../../core/product/known-names.ts';
import { LONG } from './parse.ts';

/** `memcached -h` of 1.6. */
const LETTERS = /^-[aAbBcCdDefFhiIklLmMnNoPprRsStuUvVWXYZ]$/;

/**
 * memcached exits with "Illegal argument" for an unknown option. Lines that do not start with -
 * never reach it (systemd-memcached-wrapper).
 */
export const memcachedNames: KnownNames = {
  has: ({ name }) => LETTERS.test(name) || !name.startsWith('-'),
  more: Object.keys(LONG).map((name) => `--${name}`),
  otherwise: 'refused',
};
