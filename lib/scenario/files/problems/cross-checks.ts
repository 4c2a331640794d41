import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { type Path, valueAt } from '../../../core/schema/path.ts';
import { faultsAndSteps } from '../../../faults/index.ts';
import type { Assertion } from '../../../history/format/assertion.ts';
import type { FaultSpec } from '../../../model/scenario/fault.ts';
import type { Injection } from '../../../model/scenario/schedule.ts';
import type { Target } from '../../../model/scenario/target.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import type { Workload } from '../../../model/scenario/workload.ts';
import { checkAgainstTopology, checkEvent, checkTarget } from '../../check-target.ts';
import { type Problem, show } from './problem.ts';

/** Reports a workload that no system supports, or whose settings its system refuses. */
export function workloadProblems(
  { system, vocabulary: dataModel, settings = {} }: Workload,
  { systems }: Topology,
  path: Path,
): readonly Problem[] {
  const served = systems.find(({ name }) => name === system)?.dataModels[dataModel];
  if (served !== undefined) {
    const because = served.refuses?.(settings);
    return because === undefined
      ? []
      : [{ path, message: `${dataModel} on ${system}: ${because}` }];
  }
  const others = systems.filter(({ dataModels }) => dataModels[dataModel] !== undefined);
  const [only] = others;
  const missing = others.length === 1 && only?.dataModels[dataModel]?.refuses?.(settings);
  if (only !== undefined && typeof missing === 'string') {
    return [{ path, message: `${dataModel} on ${only.name}: ${missing}` }];
  }
  return unsupportedWorkload({ system, vocabulary: dataModel }, { systems }, path);
}

/** Reports a workload that its system does not support, regardless of its settings. */
export function unsupportedWorkload(
  { system, vocabulary: dataModel }: Pick<Workload, 'system' | 'vocabulary'>,
  { systems }: Pick<Topology, 'systems'>,
  path: Path,
): readonly Problem[] {
  const asked = systems.find(({ name }) => name === system);
  if (asked?.dataModels[dataModel] !== undefined) return [];
  const known = systems.flatMap(({ name, dataModels }) =>
    Object.keys(dataModels).map((one) => `${one} on ${name}`),
  );
  const message = `expected a workload that the topology supports (${known.join(', ')}), found ${dataModel} on ${system}; choose the system with the setting 'on'`;
  return [{ path, message }];
}

/** Reports workloads with the same name, whose results could not be distinguished. */
export const duplicateNames = (load: readonly (Workload | undefined)[]): readonly Problem[] =>
  load.flatMap((workload, index) => {
    const isFirst = load.findIndex((other) => other?.name === workload?.name) === index;
    if (workload === undefined || isFirst) return [];
    const message = `expected a unique name, found a second '${workload.name}'; rename it with the setting 'name'`;
    return [{ path: ['workloads', index], message }];
  });

/** Reports a target that matches nothing in the topology, or does not suit its fault. */
export function targetProblems(
  { target, fault }: { readonly target: Target; readonly fault: FaultSpec | undefined },
  topology: Topology,
  path: Path,
): readonly Problem[] {
  return problemsOf(path, () => {
    checkTarget(target, topology, '');
    if (fault !== undefined) checkAgainstTopology({ fault, target }, topology, '');
  });
}

/** Reports an event on machines that do not exist, and the target `event` without one. */
export const eventProblems = (
  injection: Injection,
  topology: Topology,
  entry: Path,
): readonly Problem[] =>
  problemsOf([...entry, ...(injection.event ? ['event', 'on'] : ['target'])], () =>
    checkEvent(injection, topology, ''),
  );

function problemsOf(path: Path, check: () => void): readonly Problem[] {
  try {
    check();
    return [];
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return [{ path, message: error.message.replace(/^: /, '') }];
  }
}

/** Reports settings that the fault's own schema refuses. That schema checks their combination. */
export function refusedSettings({ kind, settings }: FaultSpec, path: Path): readonly Problem[] {
  try {
    faultsAndSteps.find((one) => one.kind === kind)?.bind(settings);
    return [];
  } catch (error) {
    if (!(error instanceof z.ZodError)) throw error;
    return error.issues.map(({ path: setting, message }) => ({
      path: [...path, kind, ...(setting as Path)],
      message: `${message}, found ${show(valueAt(settings, setting as Path))}`,
    }));
  }
}

/** The faults, workloads and systems that assertions can refer to. */
export interface Known {
  readonly faultCount: number;
  /** Undefined if some workloads are invalid. */
  readonly workloads: readonly string[] | undefined;
  readonly systems: readonly string[] | undefined;
}

/** Reports an assertion that refers to a fault, workload or system that does not exist. */
export function assertionProblems(
  { blow: faultIndex, workload, system }: Assertion,
  { faultCount, workloads, systems }: Known,
  path: Path,
): readonly Problem[] {
  const unknown = (
    key: string,
    what: string,
    name: string | undefined,
    names: readonly string[] | undefined,
  ): readonly Problem[] =>
    name === undefined || names === undefined || names.includes(name)
      ? []
      : [
          {
            path: [...path, key],
            message: `expected ${what} (${names.join(', ')}), found '${name}'`,
          },
        ];
  const message = `expected a fault of the schedule (1 to ${faultCount}), found ${(faultIndex ?? 0) + 1}`;
  return [
    ...(faultIndex === undefined || faultIndex < faultCount
      ? []
      : [{ path: [...path, 'ofFault'], message }]),
    ...unknown('ofWorkload', 'a workload', workload, workloads),
    ...unknown('ofSystem', 'a system', system, systems),
  ];
}
