import { UsageError } from '../../core/errors/errors.ts';
import type { Json } from '../../core/history/format/values.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { Workload } from '../../core/model/workload.ts';
import type { Stage } from '../../run/phases/driver.ts';
import { factsOf } from '../../run/phases/header.ts';
import type { Load } from '../../run/phases/load/loads.ts';

/** A request to start a workload. `words` is the same in scenario file syntax, for the history. */
export interface LoadRequest {
  readonly workload: Workload;
  readonly words: Json;
}

/** Starts and stops workloads while a cluster is running. */
export interface ManualLoads {
  underWay(): readonly string[];
  /** Starts a workload. A stopped one resumes where it stopped, with the same settings. */
  begin(order: LoadRequest): Promise<void>;
  /** Resumes all stopped workloads and returns their names. */
  resume(): Promise<readonly string[]>;
  /** Stops one workload, or all, and returns their names. */
  end(name: string | undefined): Promise<readonly string[]>;
}

/** Creates the load control of a running cluster. The stage's workloads are already running. */
export function manualLoads(
  { loadController, prepare, timeline, recorder }: Stage,
  topology: Topology,
): ManualLoads {
  const underWay = () => loadController.generators.map(({ workload }) => workload);
  const note = (workload: string, stage: 'begins' | 'ends', more: object = {}) =>
    recorder.record({ t: timeline.now(), type: 'load', workload, stage, ...more });

  return {
    underWay,
    begin: async ({ workload, words }) => {
      const { name } = workload;
      if (underWay().includes(name)) {
        throw new UsageError(`${name} is already running`, {
          hint: `blackstart load stop ${name} stops it. To start a second one, give it a name: name=...`,
        });
      }
      const known = loadController.loads.find((load) => load.workload.name === name);
      if (known !== undefined && hasSettings(words)) throw resumeOnlyError(name);
      assertNoSharedData(workload, loadController.loads, topology);
      const load = known ?? (await prepare(workload));
      note(
        name,
        'begins',
        known === undefined ? { facts: factsOf(workload, topology), words } : {},
      );
      loadController.begin(load);
    },
    resume: async () => {
      const stopped = loadController.loads.filter(
        ({ workload }) => !underWay().includes(workload.name),
      );
      for (const load of stopped) {
        note(load.workload.name, 'begins');
        loadController.begin(load);
      }
      return stopped.map(({ workload }) => workload.name);
    },
    end: async (name) => {
      const chosen = underWay().filter((one) => name === undefined || one === name);
      if (chosen.length === 0) {
        const found = name === undefined ? 'none' : `'${name}'`;
        throw new UsageError(`expected a running workload, found ${found}`, {
          hint: `Running: ${underWay().join(', ') || 'nothing'}.`,
        });
      }
      for (const one of chosen) {
        await loadController.end(one);
        note(one, 'ends');
      }
      return chosen;
    },
  };
}

/** Whether the request has settings in addition to the workload's name. */
const hasSettings = (entry: Json): boolean => typeof entry !== 'string';

const resumeOnlyError = (name: string): UsageError =>
  new UsageError(`${name} was stopped and can only resume unchanged: expected no settings for it`, {
    hint: `blackstart load start ${name} resumes it. For other settings, run blackstart down, then up with --no-load.`,
  });

/**
 * Refuses a second workload on the same stored data. The final read could not attribute an element
 * to either of them.
 */
function assertNoSharedData(
  { name, system, vocabulary: dataModel }: Workload,
  loads: readonly Load[],
  { systems }: Topology,
): void {
  const keeps = systems.find((one) => one.name === system)?.dataModels[dataModel]?.readAll;
  const other = loads.find(
    ({ workload }) =>
      workload.name !== name && workload.system === system && workload.vocabulary === dataModel,
  );
  if (keeps === undefined || other === undefined) return;
  throw new UsageError(
    `${name}: expected only one ${dataModel} workload on ${system}, found '${other.workload.name}' as well: they would share the same data`,
    { hint: 'Choose another workload, or start without load: blackstart up ... --no-load.' },
  );
}
