import { text, texts } from './connection.ts';
import { parseInfo } from './info.ts';

/**
 * The settings that show that a server is meant as a cache. Only an eviction policy does: a database may have lost its
 * persistence by mistake. Snapshots are on by default, so they say nothing against a policy that evicts any key.
 */
export async function whyCache(
  ask: (...command: readonly [string, ...string[]]) => Promise<unknown>,
): Promise<string | undefined> {
  const info = parseInfo(await ask('INFO').then(text, () => ''));
  const { maxmemory_policy: policy = 'noeviction', aof_enabled: hasAof } = info;
  if (policy === 'noeviction' || hasAof !== '0') return undefined;
  const found = `maxmemory-policy is ${policy}, and appendonly is no`;
  if (policy.startsWith('allkeys')) return found;
  const [, points] = await ask('CONFIG', 'GET', 'save').then(texts, () => []);
  return points === '' ? `${found}, without snapshots` : undefined;
}
