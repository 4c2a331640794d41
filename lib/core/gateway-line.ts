import type { z } from 'zod';
import { monotonicClock } from './clock.ts';
import { askGateway, type Question } from './gateway.ts';
import { type Conversation, converse } from './json-conversation.ts';
import type { Host } from './machine.ts';
import { within } from './within.ts';

/** A reusable connection to a gateway, for polling. */
export interface GatewayLine {
  /** Returns undefined if no response arrives in time. */
  ask<T>(question: Question, answer: z.ZodType<T>): Promise<T | undefined>;
  close(): void;
}

/** Keeps the connection open for as long as responses arrive in time. */
export function openGatewayLine(host: Host, port: number, withinMs: number): GatewayLine {
  let conversation: Conversation | undefined;
  const close = (): void => {
    conversation?.close();
    conversation = undefined;
  };
  const connected = async (): Promise<Conversation> => {
    if (conversation === undefined || conversation.closed) {
      conversation = await converse(host, port, withinMs);
    }
    return conversation;
  };
  return {
    close,
    ask: async (question, answer) => {
      const asking = connected().then((line) => askGateway(line, question, answer));
      const found = await within(monotonicClock, withinMs, asking).catch(() => 'late' as const);
      if (found !== 'late') return found.value;
      close();
      return undefined;
    },
  };
}
