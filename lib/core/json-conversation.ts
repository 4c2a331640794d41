import * as lines from './conversation.ts';
import type { Host } from './machine.ts';

/** A JSON Lines connection: each request and each response is one line of JSON. */
export interface Conversation {
  readonly closed: boolean;
  /** Only one request may be in flight. Rejects if the connection closes. */
  ask(question: unknown): Promise<unknown>;
  close(): void;
}

/** Connects, or rejects after `withinMs`. */
export async function converse(host: Host, port: number, withinMs: number): Promise<Conversation> {
  const conversation = await lines.converse(host, port, withinMs);
  return {
    get closed() {
      return conversation.closed;
    },
    ask: (question) => conversation.ask<unknown>(JSON.stringify(question), JSON.parse),
    close: () => conversation.close(),
  };
}
