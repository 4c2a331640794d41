import { parseAnswer } from '../../core/errors/unreadable-answer.ts';
import { type Connection, text } from '../redis/connection.ts';

export const SLOTS = 16_384;

/** A node as one line of CLUSTER NODES describes it. */
export interface Peer {
  readonly id: string;
  /** Empty for a node that has never met another. */
  readonly host: string;
  readonly isMyself: boolean;
  readonly isUp: boolean;
  /** The id of its primary, or `-`. */
  readonly follows: string;
  /** The slots that it owns, such as `0-5460` or `7`. */
  readonly ranges: readonly string[];
}

/** The cluster as one node knows it. */
export async function fetchLayout({ call }: Pick<Connection, 'call'>): Promise<readonly Peer[]> {
  return parseAnswer('CLUSTER NODES', await call('CLUSTER', 'NODES'), peersIn);
}

function peersIn(answer: unknown): readonly Peer[] {
  const lines = text(answer).trim().split('\n');
  return lines.toSorted().map((line) => {
    const [id = '', address = '', flags = '', follows = '', , , , link, ...slots] = line.split(' ');
    if (link !== 'connected' && link !== 'disconnected')
      throw new Error('expected the state of the link in the eighth field');
    return {
      id,
      host: address.replace(/:\d+(@.*)?$/, ''),
      isMyself: flags.includes('myself'),
      isUp: link === 'connected' && !/\b(fail|handshake|noaddr)\b/.test(flags),
      follows,
      // A slot that is being moved is listed again, in brackets.
      ranges: slots.filter((range) => !range.startsWith('[')),
    };
  });
}

export const ownerOf = (layout: readonly Peer[], slot: number): Peer | undefined =>
  layout.find(({ ranges }) =>
    ranges.some((range) => {
      const [first = 0, last = first] = range.split('-').map(Number);
      return first <= slot && slot <= last;
    }),
  );

/** A key that the workloads have in one shard. It ends with a hash tag, so longer keys have the same slot. */
export interface ShardKey {
  readonly key: string;
  readonly slot: number;
}

/** Finds a key in each shard. */
export async function findShardKeys(connection: Connection): Promise<readonly ShardKey[]> {
  const layout = await fetchLayout(connection);
  const left = new Set(layout.filter(({ ranges }) => ranges.length > 0));
  const keys: ShardKey[] = [];
  for (let tag = 0; left.size > 0; tag += 1) {
    const key = `blackstart:{${tag}}`;
    const slot = Number(await connection.call('CLUSTER', 'KEYSLOT', key));
    const owner = ownerOf(layout, slot);
    if (owner !== undefined && left.delete(owner)) keys.push({ key, slot });
  }
  return keys;
}
