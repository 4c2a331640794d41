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
  readonly generators: readonly LoadGenerator[];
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
  const generators: LoadGenerator[] = [];
  const loads = new Map<string, Load>();
  const nextIds = new Map<string, number>();
  const nextId = (workload: string): number => nextIds.get(workload) ?? 0;
  const end = async (workload: string): Promise<void> => {
    const generator = generators.find((one) => one.workload === workload);
    if (generator === undefined) return;
    await generator.stop();
    nextIds.set(workload, generator.nextId());
    generators.splice(generators.indexOf(generator), 1);
    await generator[Symbol.asyncDispose]();
  };
  return {
    generators,
    get loads() {
      return [...loads.values()];
    },
    begin: (...begun) => {
      const startedAt = options.clock.now();
      for (const load of begun) {
        const { name } = load.workload;
        const firstId = nextId(name);
        loads.set(name, load);
        generators.push(startLoadGenerator({ ...options, ...load, firstId, startedAt }));
      }
    },
    end,
    nextId,
    [Symbol.asyncDispose]: async () => {
      for (const generator of generators.toReversed()) await generator[Symbol.asyncDispose]();
    },
  };
}
