import type { Machine } from '../../core/cluster/machine.ts';
import type { DataModelClient } from '../../core/model/custom-product.ts';
import type { DataModel, Outcome } from '../../core/model/system.ts';
import { openFailoverClient, type Session } from '../../protocols/failover-client.ts';
import { reasonOf } from './error-reason.ts';

const BACK_OFF_MS = 50;

/**
 * A data model whose clients try one node after another. Each starts at a different node and stays
 * there while operations succeed.
 */
export const customDataModel = (asking: DataModelClient): DataModel => ({
  prepare: async (machines) => asking.prepare?.(machines),
  open: (machines, { clock, clientIndex, timeoutMs }) => {
    const first = clientIndex % machines.length;
    return openFailoverClient({
      clock,
      timeoutMs,
      backOffMs: BACK_OFF_MS,
      machines: [...machines.slice(first), ...machines.slice(0, first)],
      connect: async (machine) => sessionAt(machine, asking),
    });
  },
  ...(asking.readAll === undefined ? {} : { readAll: asking.readAll }),
});

/**
 * A session without a persistent connection. Any failure ends it, and the client moves to the next
 * node.
 */
function sessionAt(machine: Machine, { execute }: DataModelClient): Session {
  const over = new AbortController();
  return {
    get broken() {
      return over.signal.aborted;
    },
    destroy: () => over.abort(),
    execute: async (operation): Promise<Outcome> => {
      const answer = await execute(operation, machine, over.signal).catch(outcomeOf);
      if (answer.type !== 'ok') over.abort();
      return { ...answer, machine: machine.name };
    },
  };
}

/** Errors that occur before a connection exists, so the operation certainly did not happen. */
const NEVER_SENT = new Set(['ECONNREFUSED', 'UND_ERR_CONNECT_TIMEOUT']);

function outcomeOf(thrown: unknown): Extract<Outcome, { type: 'fail' | 'info' }> {
  const error = reasonOf(thrown);
  return { type: NEVER_SENT.has(error.code) ? 'fail' : 'info', error };
}
