import { UnreadableAnswer } from '../../core/errors/unreadable-answer.ts';
import type { LineConnection } from '../line-connection.ts';

/** Where clients connect. */
export const MEMCACHED_PORT = 11211;

/** An error line from the server. The connection is unusable afterwards. */
export class Refused extends Error {
  constructor(line: string) {
    super(line);
    this.name = 'Refused';
  }
}

/** The value of a key, or undefined if it is missing. Values must not contain line breaks. */
export async function get(connection: LineConnection, key: string): Promise<string | undefined> {
  let found: string | undefined;
  let awaitsValue = false;
  const answer = await connection.ask(`get ${key}\r`, (line) => {
    if (awaitsValue) {
      found = line;
      awaitsValue = false;
      return undefined;
    }
    if (line === 'END') return { found };
    if (!line.startsWith('VALUE ')) throw new Refused(line);
    awaitsValue = true;
    return undefined;
  });
  return answer.found;
}

/** Stores a value without expiry. It must not contain line breaks. */
export const set = (connection: LineConnection, key: string, value: string): Promise<true> =>
  connection.ask(`set ${key} 0 0 ${Buffer.byteLength(value)}\r\n${value}\r`, (line) => {
    if (line === 'STORED') return true;
    throw new Refused(line);
  });

/** Whether there was something to remove. */
export const remove = (connection: LineConnection, key: string): Promise<boolean> =>
  connection.ask(`delete ${key}\r`, (line) => {
    if (line === 'DELETED') return true;
    if (line === 'NOT_FOUND') return false;
    throw new Refused(line);
  });

/** A server's statistics or settings. */
export async function stats(
  connection: LineConnection,
  about: '' | ' settings' = '',
): Promise<ReadonlyMap<string, string>> {
  const facts = new Map<string, string>();
  return connection.ask(`stats${about}\r`, (line) => {
    if (line === 'END') return facts;
    const [, name = '', value = ''] = line.match(/^STAT (\S+) (.*)$/) ?? [];
    // A bare ERROR means an unknown command.
    if (/^(\w+_)?ERROR ./.test(line)) throw new Refused(line);
    if (name === '') throw new UnreadableAnswer(`stats${about}`, 'expected STAT or END', line);
    facts.set(name, value);
    return undefined;
  });
}
