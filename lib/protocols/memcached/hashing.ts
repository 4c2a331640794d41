import { createHash } from 'node:crypto';

/**
 * The host that owns a key: the one with the highest score for it (rendezvous hashing, like
 * pymemcache's RendezvousHash). When a host leaves or returns, only its own keys move. Undefined if
 * there is no host.
 */
export function hostOf(key: string, hosts: readonly string[]): string | undefined {
  let best: { readonly host: string; readonly score: number } | undefined;
  for (const host of hosts) {
    const score = scoreOf(host, key);
    if (best === undefined || score > best.score) best = { host, score };
  }
  return best?.host;
}

const scoreOf = (host: string, key: string): number =>
  createHash('sha1').update(`${host}-${key}`).digest().readUInt32BE(0);
