import type { Clock } from '../../../core/async/clock.ts';
import type { Recorder } from '../../../core/history/history.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { type LoadGenerator, startLoadGenerator } from './generator.ts';
import type { Load } from './loads.ts';

export interface LoadControllerOptions {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
}

/** Controls the load on a cluster. Workloads can be started, stopped and resumed during a run. */
export interface LoadController extends AsyncDisposable {
  /** The workloads that are running now. */
  readonly operators: readonly LoadGenerator[];
  /** All workloads that were ever started. Each gets a final read. */
  readonly loads: readonly Load[];
  /**
   * Workloads that start together share their timing, because a wake-up costs the harness more than
   * an operation.
   */
  begin(...loads: readonly Load[]): void;
  /** Stops issuing a workload's operations, and waits for those in flight. */
  end(workload: string): Promise<void>;
  /** The first unused operation id of a workload that has ended. */
  nextId(workload: string): number;
}

/** Creates a controller with no workload running. */
export function startLoadController(options: LoadControllerOptions): LoadController {
  const operators: LoadGenerator[] = [];
  const loads = new Map<string, Load>();
  const nextIds = new Map<string, number>();
  const nextId = (workload: string): number => nextIds.get(workload) ?? 0;
  const end = async (workload: string): Promise<void> => {
    const operator = operators.find((one) => one.workload === workload);
    if (operator === undefined) return;
    await operator.stop();
    nextIds.set(workload, operator.nextId());
    operators.splice(operators.indexOf(operator), 1);
    await operator[Symbol.asyncDispose]();
  };
  return {
    operators,
    get loads() {
      return [...loads.values()];
    },
    begin: (...begun) => {
      const startedAt = options.clock.now();
      for (const load of begun) {
        const { name } = load.workload;
        const firstId = nextId(name);
        loads.set(name, load);
        operators.push(startLoadGenerator({ ...options, ...load, firstId, startedAt }));
      }
    },
    end,
    nextId,
    [Symbol.asyncDispose]: async () => {
      for (const operator of operators.toReversed()) await operator[Symbol.asyncDispose]();
    },
  };
}
