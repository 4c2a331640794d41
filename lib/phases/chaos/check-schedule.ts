import { z } from 'zod';
import type { Capability } from '../../core/cluster/capability.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { AnyFault, ConfiguredFault, FaultSpec } from '../../core/model/fault.ts';
import type { Injection } from '../../core/model/schedule.ts';
import type { Topology } from '../../core/model/topology.ts';
import { checkTarget } from './check-target.ts';

/** A scheduled fault whose kind is known and whose settings are valid. */
export interface CheckedFault {
  readonly blow: Injection;
  readonly fault: ConfiguredFault;
}

/** A schedule and the topology that it targets. */
export interface ScheduleAndTopology {
  readonly schedule: readonly Injection[];
  readonly topology: Topology;
}

/** Rejects an invalid schedule before anything is started. */
export function checkSchedule(
  { schedule, topology }: ScheduleAndTopology,
  faults: readonly AnyFault[],
): readonly CheckedFault[] {
  return schedule.map((injection, index) => {
    checkTarget(injection.target, topology, index);
    const { kind } = injection.fault;
    const fault = faults.find((candidate) => candidate.kind === kind);
    if (fault === undefined) {
      throw new UsageError(`fault ${index + 1}: no fault named '${kind}'`, {
        hint: `Known faults: ${faults.map((candidate) => candidate.kind).join(', ')}.`,
      });
    }
    return { blow: injection, fault: bind(fault, injection.fault, index) };
  });
}

function bind(fault: AnyFault, { kind, settings }: FaultSpec, index: number): ConfiguredFault {
  try {
    return fault.bind(settings);
  } catch (cause) {
    if (!(cause instanceof z.ZodError)) throw cause;
    const wrong = cause.issues.map(({ path, message }) =>
      path.length === 0
        ? message
        : `${path.join('.')}: ${message}, found ${JSON.stringify(settings[String(path[0])])}`,
    );
    throw new UsageError(`fault ${index + 1}, ${kind}: ${wrong.join('; ')}`, {
      hint: `docs/scenario-settings.md describes the settings of ${kind}.`,
      cause,
    });
  }
}

/** The capabilities that the faults of a schedule and its topology need. */
export const capabilitiesFor = (
  checked: readonly CheckedFault[],
  { needs = [] }: Pick<Topology, 'needs'> = {},
): ReadonlySet<Capability> => new Set([...needs, ...checked.flatMap(({ fault }) => fault.needs)]);
