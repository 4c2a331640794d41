import type { Clock } from '../../../core/async/clock.ts';
import type { Recorder } from '../../../history/history.ts';
import type { Timeline } from '../../../history/timeline.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import type { DataModel, Outcome } from '../../../model/scenario/system.ts';
import type { Workload } from '../../../model/scenario/workload.ts';
import { createBacklog } from './backlog.ts';
import { boundedReads, type Invoke } from './bounded-reads.ts';
import { type DueOperation, type LoadSettings, type Sender, startScheduler } from './scheduler.ts';

/**
 * Longer probe intervals do not fit into the margin of the wait for recovery (lib/run/phases/health.ts).
 */
const SELDOM_MS = 1_000;

/**
 * How many of the latest responding machines are kept for each client. A client that chooses its
 * server by the key uses several.
 */
const ANSWERS_KEPT = 10;

export interface LoadGeneratorOptions {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly workload: Workload;
  readonly dataModel: DataModel;
  readonly machines: readonly Machine[];
  /** The first operation id when a stopped workload resumes. Each id is used once. */
  readonly firstId?: number;
  /** When its first operation is due. The default is now. */
  readonly startedAt?: number;
  readonly changed?: LoadSettings | undefined;
}

/** Generates the load of one running workload. */
export interface LoadGenerator extends AsyncDisposable {
  readonly workload: string;
  /** The first unused operation id. */
  nextId(): number;
  /** For how long every probe has been good, in ms; 0 while one is overdue, or the last was not good. */
  goodForMs(): number;
  /**
   * The messages of recent errors: the last `info` (unknown outcome, such as a timeout) and the
   * last `fail` (refused). Both are kept, because refusals are often normal and would hide the
   * other error.
   */
  lastErrors(): readonly string[];
  /** The machines that answered the latest successful operations, a few for each client. */
  lastAnswerers(): readonly string[];
  /**
   * The longest delay between the due time and the start of an operation since the last call, in
   * ms.
   */
  takeLatenessMs(): number;
  /** Its clients keep their connections. */
  change(settings: LoadSettings): void;
  /**
   * Moves the clients that have failed over back to their preferred server. `goodForMs` then starts
   * again from 0.
   */
  startOver(): Promise<void>;
  /** Stops issuing operations, and waits for those in flight. */
  stop(): Promise<void>;
}

/**
 * Generates open-loop load. Operations start when they are due, whether or not earlier ones have
 * completed, so an outage is probed for as long as it lasts. A closed loop is the exception.
 */
export function startLoadGenerator(options: LoadGeneratorOptions): LoadGenerator {
  const { clock, timeline, recorder, workload, dataModel, machines, firstId = 0 } = options;
  const { name, lanes: clientCount, timeoutMs, deadlineMs, settings = {} } = workload;
  const senders = Array.from({ length: clientCount }, (_, index): Sender => {
    const client = dataModel.open(machines, { clock, clientIndex: index, timeoutMs, settings });
    return { index, client, backlog: client.isSerial && createBacklog(deadlineMs) };
  });
  const invoke: Invoke =
    workload.vocabulary === 'set'
      ? boundedReads(dataModel, firstId)
      : (client, operation) => client.invoke(operation);
  const { startedAt = clock.now() } = options;
  const underWay = new Map<number, { readonly due: number; readonly done: Promise<Outcome> }>();
  let notGoodAt = startedAt;
  let isFailing = false;
  let latenessMs = 0;
  const errors = new Map<'info' | 'fail', { readonly at: number; readonly message: string }>();
  const answerers: string[] = [];

  const act = async (
    { id, due, operation }: DueOperation,
    { index: clientIndex, client }: Sender,
  ): Promise<Outcome> => {
    latenessMs = Math.max(latenessMs, clock.now() - due);
    recorder.record({
      t: timeline.now(),
      type: 'invoke',
      workload: name,
      id,
      clientIndex,
      due: timeline.at(due),
      ...operation,
    });
    const outcome = await invoke(client, operation);
    const { type, ...answer } = outcome;
    const settledAt = clock.now();
    recorder.record({ t: timeline.at(settledAt), type, workload: name, id, ...answer });
    if (outcome.type !== 'ok') {
      errors.set(outcome.type, { at: settledAt, message: outcome.error.message });
    } else if (answerers.push(outcome.machine) > ANSWERS_KEPT * clientCount) answerers.shift();
    isFailing = outcome.type !== 'ok' || settledAt - due > deadlineMs;
    if (isFailing) notGoodAt = settledAt;
    return outcome;
  };

  const scheduler = startScheduler({
    ...options,
    senders,
    firstId,
    startedAt,
    send: (one, sender) => {
      const done = act(one, sender).finally(() => underWay.delete(one.id));
      underWay.set(one.id, { due: one.due, done });
      return done;
    },
    onLag: (lag) =>
      recorder.record({ t: timeline.now(), type: 'load', workload: name, stage: 'lags', lag }),
  });
  const stop = async (): Promise<void> => {
    await scheduler.stop();
    await Promise.all([...underWay.values()].map(({ done }) => done));
    if (dataModel.disconnectsAfterLoad) await hangUp();
  };
  const hangUp = () =>
    Promise.all(senders.splice(0).map(({ client }) => client[Symbol.asyncDispose]()));
  return {
    workload: name,
    nextId: scheduler.nextId,
    change: scheduler.change,
    goodForMs: () => {
      const [oldest] = underWay.values();
      const now = clock.now();
      if (isFailing || (oldest !== undefined && now - oldest.due > deadlineMs)) return 0;
      const intervalMs = scheduler.intervalMs();
      if (intervalMs <= SELDOM_MS) return now - notGoodAt;
      // The gap between two probes proves nothing. Only the time from the first good probe to the
      // last counts.
      return Math.max(0, (oldest?.due ?? now) - notGoodAt - 2 * intervalMs);
    },
    lastErrors: () => {
      const recorded = [errors.get('info'), errors.get('fail')].filter((one) => one !== undefined);
      const latest = Math.max(...recorded.map(({ at }) => at));
      return recorded
        .filter(({ at }) => at >= latest - 2 * timeoutMs)
        .map(({ message }) => message);
    },
    lastAnswerers: () => answerers,
    takeLatenessMs: () => {
      const latest = latenessMs;
      latenessMs = 0;
      return latest;
    },
    startOver: async () => {
      const moved = await Promise.all(senders.map(async ({ client }) => client.startOver?.()));
      if (!moved.includes(true)) return;
      answerers.length = 0;
      notGoodAt = clock.now();
    },
    stop,
    [Symbol.asyncDispose]: async () => {
      await stop();
      await hangUp();
    },
  };
}
