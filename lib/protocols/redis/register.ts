import type { Json } from '../../core/history/format/values.ts';
import type { DataModel } from '../../core/model/system.ts';
import type { Connection } from './connection.ts';
import type { RedisAccess } from './session.ts';

/** An atomic compare-and-set. A register that was never written compares as ''. */
const COMPARE_AND_SET = `
if (redis.call('GET', KEYS[1]) or '') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return 1`;

/**
 * The `register` data model: plain keys. Compare-and-set is a Lua script, which Redis runs
 * atomically.
 */
export const redisRegister = (access: RedisAccess): DataModel => ({
  prepare: async () => undefined,
  open: (machines, options) =>
    access.open(machines, options, (connection, { f, value }) => execute(connection, f, value)),
});

async function execute(
  connection: Connection,
  f: string,
  value: Json,
): Promise<{ readonly value?: Json }> {
  if (!Array.isArray(value)) throw new TypeError(`${f}: expected a list, found ${value}`);
  const [register, second, third] = value;
  const key = `register:${register}`;
  switch (f) {
    case 'read': {
      const found = await connection.call('GET', key);
      return { value: found === null ? null : Number(found) };
    }
    case 'write':
      await connection.call('SET', key, Number(second));
      return {};
    case 'cas': {
      const expected = second === null ? '' : `${second}`;
      const done = await connection.call('EVAL', COMPARE_AND_SET, 1, key, expected, Number(third));
      return done === 1 ? {} : { value: 'mismatch' };
    }
    default:
      throw new RangeError(`register: expected read, write or cas, found ${f}`);
  }
}
