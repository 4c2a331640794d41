import coerce from 'semver/functions/coerce.js';

/**
 * Whether a version precedes another one. Only the numbers count, so `v1.1.5+ds1` is 1.1.5, and `2.20` is 2.20.0. A
 * version without a number, such as `dev`, is not older than any.
 */
export function isOlder(version: string, than: string): boolean {
  const [one, other] = [version, than].map((text) => coerce(text, { loose: true }));
  return one && other ? one.compare(other) < 0 : false;
}
