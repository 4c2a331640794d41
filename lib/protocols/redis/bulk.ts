import type { BulkData } from '../../core/cluster/bulk-data.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import { messageOf } from '../../core/errors/errors.ts';
import { readEach } from '../bulk/pages.ts';
import { bulkOver } from '../bulk/store.ts';
import { CONNECT_WITHIN_MS } from '../members.ts';
import { awaitCaughtUp } from './caught-up.ts';
import { type Connection, text } from './connection.ts';
import { isForbidden } from './errors.ts';
import { digestDatabases } from './inventory.ts';
import { persistAsConfigured } from './persistence.ts';
import type { RedisAccess } from './session.ts';

export interface RedisBulkOptions {
  /** The start of each key. */
  readonly prefix?: string;
  readonly user?: string;
}

/** Strings that are written in a pipeline. */
export function redisBulk(
  access: Omit<RedisAccess, 'open'>,
  { prefix = 'preloaded:', user = 'default' }: RedisBulkOptions = {},
): BulkData {
  const reader = (machine: Machine): Promise<Connection> =>
    access.connect(machine, CONNECT_WITHIN_MS);
  const onNode =
    <T>(work: (machine: Machine, connection: Connection) => Promise<T>) =>
    async (machine: Machine): Promise<T> => {
      const connection = await reader(machine);
      return work(machine, connection).finally(connection.destroy);
    };
  return {
    ...bulkOver<Connection>({
      recordBytes: 65_536,
      writers: access.writers,
      // Without these rights, the data could not be checked. A proxy may not know INFO.
      prepare: ({ call }) =>
        Promise.all([call('INFO', 'memory'), call('GET', prefix)]).catch((error: unknown) => {
          if (isForbidden(error)) throw error;
        }),
      write: ({ call }, records) =>
        Promise.all(records.map(({ id, value }) => call('SET', `${prefix}${id}`, value))),
      remedyFor: (error) =>
        isForbidden(error) ? `Run ACL SETUSER ${user} +set +get +info ~${prefix}*` : undefined,
      catchUp: onNode((machine, connection) => awaitCaughtUp(machine, connection, access)),
      reader,
      read: (connection, range) => readEach(range, (id) => get(connection, `${prefix}${id}`)),
    }),
    cost: { disk: 3, memory: 2 },
    age: onNode(persistAsConfigured),
    inventory: onNode(async (machine, connection) => {
      await awaitCaughtUp(machine, connection, access);
      return digestDatabases(connection);
    }),
  };
}

async function get({ call }: Connection, key: string): Promise<string | null> {
  try {
    const value = await call('GET', key);
    return value === null ? null : text(value);
  } catch (error) {
    // The key belongs to another shard of a cluster.
    if (messageOf(error).startsWith('MOVED')) return null;
    if (messageOf(error).startsWith('WRONGTYPE')) return '';
    throw error;
  }
}
