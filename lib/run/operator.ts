import type { Clock } from '../core/clock.ts';
import type { Recorder } from '../core/history.ts';
import type { Machine } from '../core/machine.ts';
import type { Client, Vocabulary } from '../core/system.ts';
import type { Timeline } from '../core/timeline.ts';
import type { Workload } from '../core/workload.ts';

/** Probes that are further apart don't fit into the margin with which a recovery is waited for (health.ts). */
const SELDOM_MS = 1_000;

export interface OperatorOptions {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly workload: Workload;
  readonly vocabulary: Vocabulary;
  readonly machines: readonly Machine[];
  /** Where it goes on from, if it was stopped before: ids are asked for once each. */
  readonly firstId?: number;
  /** When its first operation is due; now, if it is not given. */
  readonly startedAt?: number;
}

/** Load under way. */
export interface Operator extends AsyncDisposable {
  readonly workload: string;
  /** The id that comes after those that were asked for. */
  nextId(): number;
  /** For how long every probe has been good, in ms; 0 while one is overdue. */
  goodForMs(): number;
  /**
   * What operations were told of late that did not succeed: the last one that may have been done all the same, as one
   * without an answer, and the last one that was refused. A refusal is often normal, and would hide the other.
   */
  lastErrors(): readonly string[];
  /** The latest start of an operation after its due time since the last call, in ms. */
  takeLatenessMs(): number;
  /** Issues nothing more and waits for what is under way. */
  stop(): Promise<void>;
}

/**
 * Acts on a workload's schedule in open arrival: operations start when they are due, whether or
 * not earlier ones have been answered, so that an outage is asked about for as long as it lasts.
 */
export function startOperator(options: OperatorOptions): Operator {
  const { clock, timeline, recorder, workload, vocabulary, machines, firstId = 0 } = options;
  const { name, lanes, ratePerSecond, timeoutMs, deadlineMs, settings = {} } = workload;
  const clients: Client[] = Array.from({ length: lanes }, (_, lane) =>
    vocabulary.open(machines, { clock, lane, timeoutMs, settings }),
  );
  const intervalMs = 1_000 / ratePerSecond;
  const { startedAt = clock.now() } = options;
  const underWay = new Map<number, { readonly due: number; readonly done: Promise<void> }>();
  const stopping = new AbortController();
  let notGoodAt = startedAt;
  let latenessMs = 0;
  const errors = new Map<'info' | 'fail', { readonly at: number; readonly message: string }>();
  let next = firstId;

  const act = async (id: number, due: number, client: Client): Promise<void> => {
    const operation = workload.operation(id);
    latenessMs = Math.max(latenessMs, clock.now() - due);
    const lane = id % lanes;
    recorder.record({
      t: timeline.now(),
      type: 'invoke',
      workload: name,
      id,
      lane,
      due: timeline.at(due),
      ...operation,
    });
    const outcome = await client.invoke(operation);
    const { type, ...answer } = outcome;
    const settledAt = clock.now();
    recorder.record({ t: timeline.at(settledAt), type, workload: name, id, ...answer });
    if (outcome.type !== 'ok') {
      errors.set(outcome.type, { at: settledAt, message: outcome.error.message });
    }
    if (outcome.type !== 'ok' || settledAt - due > deadlineMs) notGoodAt = settledAt;
  };

  const issue = async (): Promise<void> => {
    for (; !stopping.signal.aborted; next += 1) {
      const id = next;
      const due = startedAt + (id - firstId) * intervalMs;
      await sleepUntil(due, clock, stopping.signal);
      const client = clients[id % lanes];
      if (stopping.signal.aborted || client === undefined) return;
      underWay.set(id, { due, done: act(id, due, client).finally(() => underWay.delete(id)) });
    }
  };

  const issuing = issue();
  const stop = async (): Promise<void> => {
    stopping.abort();
    await issuing;
    await Promise.all([...underWay.values()].map(({ done }) => done));
    if (vocabulary.hangsUp) await hangUp();
  };
  const hangUp = () =>
    Promise.all(clients.splice(0).map((client) => client[Symbol.asyncDispose]()));
  return {
    workload: name,
    nextId: () => next,
    goodForMs: () => {
      const [oldest] = underWay.values();
      const now = clock.now();
      if (oldest !== undefined && now - oldest.due > deadlineMs) return 0;
      if (intervalMs <= SELDOM_MS) return now - notGoodAt;
      // Silence between two probes is no good answer: only the time from the first good one to the last counts.
      return Math.max(0, (oldest?.due ?? now) - notGoodAt - 2 * intervalMs);
    },
    lastErrors: () => {
      const told = [errors.get('info'), errors.get('fail')].filter((one) => one !== undefined);
      const latest = Math.max(...told.map(({ at }) => at));
      return told.filter(({ at }) => at >= latest - 2 * timeoutMs).map(({ message }) => message);
    },
    takeLatenessMs: () => {
      const latest = latenessMs;
      latenessMs = 0;
      return latest;
    },
    stop,
    [Symbol.asyncDispose]: async () => {
      await stop();
      await hangUp();
    },
  };
}

/** Returns when it is time, or early when the signal aborts. */
async function sleepUntil(time: number, clock: Clock, signal: AbortSignal): Promise<void> {
  for (let left = time - clock.now(); left > 0 && !signal.aborted; left = time - clock.now()) {
    await clock.sleep(left, signal).catch((error: unknown) => {
      if (!signal.aborted) throw error;
    });
  }
}
