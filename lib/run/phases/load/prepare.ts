import { isDeepStrictEqual } from 'node:util';
import type { Load } from './loads.ts';

/** Creates what workloads need before they start, such as tables and queues. */
export interface LoadPreparer {
  /** Prepares a workload that is not started yet. */
  ahead(load: Load): Promise<void>;
  /** Prepares a workload that is about to start, unless `ahead` has already done so. */
  now(load: Load): Promise<void>;
}

export function createLoadPreparer(): LoadPreparer {
  const ahead: Load[] = [];
  return {
    ahead: async (load) => {
      await prepare(load);
      ahead.push(load);
    },
    now: async (load) => {
      const place = ahead.findIndex((made) => isSame(made, load));
      if (place === -1) await prepare(load);
      else ahead.splice(place, 1);
    },
  };
}

const prepare = ({ workload, dataModel, machines }: Load): Promise<void> =>
  dataModel.prepare(machines, workload.settings ?? {});

const isSame = (made: Load, { dataModel, workload }: Load): boolean =>
  made.dataModel === dataModel && isDeepStrictEqual(made.workload.settings, workload.settings);
