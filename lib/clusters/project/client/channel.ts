import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Clock } from '../../../core/async/clock.ts';
import { FifoLock } from '../../../core/async/fifo-lock.ts';
import { within } from '../../../core/async/within.ts';
import { tryParseJson } from '../../../core/text/json.ts';
import type { Json } from '../../../history/format/values.ts';
import type { ClientProcess, StartClient } from '../../../model/cluster/machine.ts';

/** A request to the user's client, without its id. See docs/guides/compose-client.md. */
export interface ClientRequest {
  readonly f: string;
  readonly value?: Json;
  readonly node?: string;
}

const answerSchema = z.object({
  id: z.int(),
  type: z.enum(['ok', 'fail', 'unknown']),
  value: z.json().optional(),
  error: z.unknown().optional(),
});

/** `code` is set if the client itself did not answer. */
export type ClientAnswer = Omit<z.infer<typeof answerSchema>, 'id'> & { readonly code?: string };

/** One process of the user's client, with one request at a time. */
export interface ClientChannel {
  /** Never rejects. It waits at most `withinMs` for its turn, and again for the answer. */
  ask(request: ClientRequest, withinMs: number): Promise<ClientAnswer>;
  close(): void;
}

/** A supervisor would not start a client again sooner. */
const RESTART_AFTER_MS = 1_000;

/**
 * A client that does not answer in time is not restarted, and gets no further request until it has
 * answered: how long its driver hangs is what is measured. One that exits is started again, and so is
 * one whose variables a revision has changed.
 */
export function openChannel(
  startClient: StartClient,
  service: string,
  clock: Clock,
  environment: () => Readonly<Record<string, string>>,
): ClientChannel {
  const turns = new FifoLock();
  let pending: { readonly id: number; readonly settle: (answer: ClientAnswer) => void } | undefined;
  let process: Promise<ClientProcess> | undefined;
  let startedAt = Number.NEGATIVE_INFINITY;
  let startedWith = environment();
  let isClosed = false;
  let lastId = 0;
  const onLine = (line: string): boolean => {
    const { data } = answerSchema.safeParse(tryParseJson(line));
    if (data === undefined || data.id !== pending?.id) return false;
    pending.settle(data);
    return true;
  };
  const start = async (): Promise<ClientProcess> => {
    await clock.sleep(startedAt + RESTART_AFTER_MS - clock.now());
    startedAt = clock.now();
    startedWith = environment();
    const started = await startClient(service, onLine, startedWith);
    if (isClosed) started.close();
    void started.ended.then(() => {
      process = undefined;
      pending?.settle({
        type: 'unknown',
        code: 'CLIENT_EXITED',
        error: `${service} exited; see clients-${service}.log`,
      });
    });
    return started;
  };
  const exchange = async (request: ClientRequest): Promise<ClientAnswer> => {
    try {
      const outdated = isDeepStrictEqual(startedWith, environment()) ? undefined : await process;
      outdated?.close();
      await outdated?.ended;
      process ??= start();
      const running = await process;
      const { promise, resolve: settle } = Promise.withResolvers<ClientAnswer>();
      lastId += 1;
      pending = { id: lastId, settle };
      running.send(JSON.stringify({ id: lastId, ...request }));
      return await promise;
    } catch (error) {
      process = undefined;
      return {
        type: 'fail',
        code: 'NOT_SENT',
        error: `${service} could not be started: ${String(error)}`,
      };
    } finally {
      pending = undefined;
      turns.pass();
    }
  };
  return {
    ask: async (request, withinMs) => {
      if (!(await turns.take(clock, withinMs))) {
        return {
          type: 'fail',
          code: 'NOT_SENT',
          error: 'given up before it was sent: the client has not answered an earlier request',
        };
      }
      const answer = await within(clock, withinMs, exchange(request));
      return answer === 'late'
        ? { type: 'unknown', code: 'NO_ANSWER', error: `no answer within ${withinMs} ms` }
        : answer.value;
    },
    close: () => {
      isClosed = true;
      process?.then(
        (running) => running.close(),
        () => 'it never started',
      );
    },
  };
}
