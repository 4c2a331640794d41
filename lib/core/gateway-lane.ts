import type { Json, OperationError } from './history.ts';
import { type Conversation, converse } from './json-conversation.ts';
import { openLane, type Session } from './lane.ts';
import type { Host } from './machine.ts';
import type { Client, LaneOptions, Operation } from './system.ts';

const BACK_OFF_MS = 50;

/**
 * Runs one operation through the gateway. Returns the value that it read, or undefined if it reads
 * nothing.
 */
export type CarryOut = (
  conversation: Conversation,
  operation: Operation,
) => Promise<Json | undefined>;

export interface GatewayLaneOptions extends Pick<LaneOptions, 'clock' | 'timeoutMs'> {
  readonly gateway: Host;
  readonly port: number;
  readonly carryOut: CarryOut;
  /**
   * Decides whether an error means that the operation failed (`fail`) or has an unknown outcome
   * (`info`).
   */
  readonly classify: (thrown: unknown) => {
    readonly type: 'fail' | 'info';
    readonly error: OperationError;
  };
}

/**
 * A client that connects only to a gateway. The client library in the gateway finds the product's
 * nodes itself.
 */
export function openGatewayLane({
  clock,
  timeoutMs,
  gateway,
  port,
  carryOut,
  classify,
}: GatewayLaneOptions): Client {
  const connect = async (host: Host, withinMs: number): Promise<Session> => {
    const conversation = await converse(host, port, withinMs);
    return {
      get broken() {
        return conversation.closed;
      },
      destroy: () => conversation.close(),
      execute: async (operation) => {
        try {
          const value = await carryOut(conversation, operation);
          return { type: 'ok', machine: host.name, ...(value === undefined ? {} : { value }) };
        } catch (thrown) {
          return { ...classify(thrown), machine: host.name };
        }
      },
    };
  };
  return openLane({ clock, timeoutMs, machines: [gateway], backOffMs: BACK_OFF_MS, connect });
}
