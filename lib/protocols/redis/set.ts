import type { Machine } from '../../core/cluster/machine.ts';
import type { DataModel } from '../../core/model/system.ts';
import { awaitCaughtUp } from './caught-up.ts';
import { type Connection, texts } from './connection.ts';
import type { RedisAccess } from './session.ts';

const KEY = 'elements';
const READ_WITHIN_MS = 10_000;

/**
 * The `set` data model, stored as a list: add is RPUSH, read is one LRANGE. A Redis set would hide
 * an element that is written twice; a list shows it.
 */
export const redisSet = (access: RedisAccess): DataModel => ({
  prepare: async () => undefined,
  open: (machines, options) =>
    access.open(machines, options, async (connection, { f, value }) => {
      if (f === 'read') return { value: [...(await readElements(connection))] };
      await connection.call('RPUSH', KEY, Number(value));
      return {};
    }),
  readAll: (machine) => readAll(machine, access),
});

async function readAll(machine: Machine, access: RedisAccess): Promise<readonly number[]> {
  const connection = await access.connect(machine, READ_WITHIN_MS);
  try {
    await awaitCaughtUp(machine, connection, access);
    return await readElements(connection);
  } finally {
    connection.destroy();
  }
}

const readElements = async (connection: Connection): Promise<readonly number[]> =>
  texts(await connection.call('LRANGE', KEY, 0, -1)).map(Number);
