import type { InjectAndHealOptions } from './phases/chaos/inject-and-heal.ts';
import type { Stage } from './phases/driver.ts';
import type { LoadController } from './phases/load/controller.ts';
import type { RecordOptions, StartingRun } from './record-run.ts';

/** The public options that replace a schedule. Programs rely on the names in their arguments. */
export interface DriverOptions {
  /** For an interactive cluster: gets the cluster, steady or not, and injects the faults. */
  readonly attend?:
    | ((run: StartingRun) => (stage: InteractiveStage) => Promise<number>)
    | undefined;
  /** Chooses and injects the faults of a steady cluster. */
  readonly inject?: ((stage: Stage & Operators) => Promise<number>) | undefined;
}

interface InteractiveStage extends Pick<Stage, 'steady' | 'prepare'> {
  readonly striking: InjectAndHealOptions;
  readonly loading: LoadController & Operators;
}

interface Operators {
  readonly operators: Stage['generators'];
}

/** The driver that those options describe. Undefined for a run by its schedule. */
export function driverFrom({ attend, inject }: DriverOptions): RecordOptions['driver'] {
  if (attend !== undefined) {
    return (run) => {
      const injectFaults = attend(run);
      return { isInteractive: true, injectFaults: (stage) => injectFaults(interactive(stage)) };
    };
  }
  if (inject === undefined) return undefined;
  return () => ({ injectFaults: (stage) => inject({ ...stage, operators: stage.generators }) });
}

const interactive = (stage: Stage): InteractiveStage => ({
  steady: stage.steady,
  prepare: stage.prepare,
  striking: stage,
  // A copy would not show the workloads that start later.
  loading: Object.assign(stage.loadController, { operators: stage.generators }),
});
