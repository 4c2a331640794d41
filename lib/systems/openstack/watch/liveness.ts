import { z } from 'zod';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Watcher } from '../../../core/model/system.ts';
import { openGatewayConnection } from '../../clients/gateway-connection.ts';

const ANSWER_WITHIN_MS = 3_000;

/** A liveness check for one of our own helper programs. */
export function watchLiveness(machine: Machine, port: number): Watcher {
  const line = openGatewayConnection(machine, port, ANSWER_WITHIN_MS);
  return {
    observe: async () => {
      const reachable = (await line.ask({ do: 'state' }, z.object({}))) !== undefined;
      return { reachable, role: 'none', members: reachable ? [machine.name] : [], state: {} };
    },
    [Symbol.asyncDispose]: async () => line.close(),
  };
}
