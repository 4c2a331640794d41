import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { isHeld } from '../../../judge/verdict/fault-reach.ts';
import type { Capability } from '../../../model/cluster/capability.ts';
import type { Part } from '../../../model/cluster/parts.ts';
import type { AnyFault, ConfiguredFault, FaultSpec } from '../../../model/scenario/fault.ts';
import { eventsOf, fileEventsIn, isOfFile } from '../../../model/scenario/node-event.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { afterPrevious, awaitedWrite, type Injection } from '../../../model/scenario/schedule.ts';
import { entryName, isStep } from '../../../model/scenario/step.ts';
import { platformPlanOf, type Topology } from '../../../model/scenario/topology.ts';
import { checkAgainstTopology, checkEvent, checkTarget } from '../../../scenario/check-target.ts';

/** A scheduled fault whose kind is known and whose settings are valid. */
export interface CheckedFault {
  readonly injection: Injection;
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
  checkWrites(schedule);
  return schedule.map((injection, index) =>
    check(injection, entryName(injection.fault.kind, index), topology, faults),
  );
}

/** Rejects invalid setup steps. Each follows the previous one. */
export const checkSetup = (
  { setup = [], topology }: Pick<Scenario, 'setup' | 'topology'>,
  faults: readonly AnyFault[],
): readonly CheckedFault[] =>
  setup.map(({ step, target }, index) => {
    const name = `setup step ${index + 1}`;
    if (isStep(step.kind)) return check(afterPrevious(step, target), name, topology, faults);
    throw new UsageError(`${name}: expected a step, found the fault ${step.kind}`, {
      hint: 'Faults belong in the schedule.',
    });
  });

function check(
  injection: Injection,
  name: string,
  topology: Topology,
  faults: readonly AnyFault[],
): CheckedFault {
  checkTarget(injection.target, topology, name);
  checkEvent(injection, topology, name);
  const { kind } = injection.fault;
  const fault = faults.find((candidate) => candidate.kind === kind);
  if (fault === undefined) {
    throw new UsageError(`${name}: no fault named '${kind}'`, {
      hint: `Known faults: ${faults.map((candidate) => candidate.kind).join(', ')}.`,
    });
  }
  const bound = bind(fault, injection.fault, name);
  checkAgainstTopology(injection, topology, name);
  checkRepeat(injection, name);
  checkDataSystem(injection, topology, name);
  checkParts(bound, name, topology, faults);
  if (eventsOf(injection).some(isOfFile))
    checkParts({ kind: 'the event of a file', parts: ['disk'] }, name, topology, faults);
  return { injection, fault: bound };
}

function bind(fault: AnyFault, { kind, settings }: FaultSpec, name: string): ConfiguredFault {
  try {
    return fault.bind(settings);
  } catch (cause) {
    if (!(cause instanceof z.ZodError)) throw cause;
    const wrong = cause.issues.map(({ path, message }) =>
      path.length === 0
        ? message
        : `${path.join('.')}: ${message}, found ${JSON.stringify(settings[String(path[0])])}`,
    );
    throw new UsageError(`${name}, ${kind}: ${wrong.join('; ')}`, {
      hint: `docs/reference/scenario-settings.md describes the settings of ${kind}.`,
      cause,
    });
  }
}

/** The capabilities that a scenario's topology, steps and faults need. Rejects invalid ones. */
export function capabilitiesFor(
  scenario: ScheduleAndTopology & Partial<Pick<Scenario, 'setup' | 'workloads'>>,
  faults: readonly AnyFault[],
): ReadonlySet<Capability> {
  const checked = [...checkSetup(scenario, faults), ...checkSchedule(scenario, faults)];
  return new Set([
    ...(scenario.topology.needs ?? []),
    ...checked.flatMap(({ fault }) => fault.needs),
    // Files are watched on the machines' disks.
    ...(fileEventsIn(scenario).length > 0 ? (['disks'] as const) : []),
    // Throughputs are comparable only on the same kind of disk.
    ...(scenario.workloads?.some(({ closedLoop }) => closedLoop) ? (['disks'] as const) : []),
  ]);
}

/** Rejects a repetition that has no meaning. */
function checkRepeat({ repeat, fault, until, target: { order } }: Injection, entry: string): void {
  if (repeat === undefined) return;
  const refuse = (wanted: string, found: string): never => {
    throw new UsageError(`${entry}: expected \`repeat\` only with ${wanted}, found ${found}`, {
      hint: 'Write one entry for each time instead. docs/reference/scenario-files.md describes `repeat`.',
    });
  };
  if (isStep(fault.kind)) refuse('a fault', `the step ${fault.kind}`);
  if (fault.lastsMs === 0) refuse('a fault that has a duration', `${fault.kind} without one`);
  if (order.order !== 'together') refuse('a target without an order', order.order);
  if (until === 'written') refuse('a fault that can end several times', '`until: written`');
  if (fault.settings['services'] === 'stopped')
    refuse('a fault after which the services run again', '`services: stopped`');
}

const hint = 'docs/guides/data.md has examples.';

/** Rejects a step that writes or restores to a system that takes no bulk data. */
function checkDataSystem(
  { fault: { kind, settings } }: Injection,
  { systems }: Topology,
  entry: string,
): void {
  const wanted = settings[kind === 'write' ? 'on' : 'restores'];
  const known = systems.flatMap(({ name, bulk }) => (bulk ? name : []));
  if (wanted === undefined || known.includes(String(wanted))) return;
  throw new UsageError(
    `${entry}: expected a system that Blackstart can fill (${known.join(', ') || 'there is none'}), found '${wanted}'`,
    { hint },
  );
}

/** Rejects a schedule in which a fault cannot last until its write step has ended. */
function checkWrites(schedule: readonly Injection[]): void {
  for (const [index, { fault, target }] of schedule.entries()) {
    const refuse = (message: string): never => {
      throw new UsageError(`${entryName(fault.kind, index)}: ${message}`, { hint });
    };
    if ('restores' in fault.settings) refuse('expected `restores` only in `setup`');
    const write = awaitedWrite(schedule, index);
    if (target.order.order !== 'together' && (write !== undefined || fault.kind === 'write'))
      refuse(`expected a target without an order, found ${target.order.order}`);
    if (write === undefined) continue;
    if (write === -1) refuse('expected a write step after a fault with `until: written`');
    if (!isHeld(fault.kind))
      refuse(
        `expected \`until: written\` with a fault that lasts, such as kill, found ${fault.kind}`,
      );
    if (schedule.slice(index + 1, write + 1).some(({ when }) => 'recoveredWithinMs' in when))
      refuse(`it lasts until step ${write + 1} has ended, so that cannot follow 'after recovery'`);
  }
}

/** Rejects a fault or a step that needs a part which the topology's platform does not have. */
export function checkParts(
  fault: Pick<AnyFault, 'kind' | 'parts'>,
  entry: string,
  topology: Topology,
  faults: readonly AnyFault[],
): void {
  const missing = missingParts(fault, topology);
  if (missing.length === 0) return;
  const { name, parts } = platformPlanOf(topology);
  const lack = `the platform ${name} lacks the ${missing.length === 1 ? 'part' : 'parts'} ${missing.join(', ')}`;
  const reasons = missing.flatMap((part) => parts.reasons?.[part] ?? []);
  const { available } = faultKindsOn(topology, faults);
  throw new UsageError(`${entry}, ${fault.kind}: ${[lack, ...reasons].join('; ')}`, {
    hint: `Available faults: ${available.join(', ')}. ${parts.remedy ?? ''}`.trim(),
  });
}

/** The kinds of fault for which a topology's platform has the parts, and the others. */
export function faultKindsOn(
  topology: Topology,
  faults: readonly AnyFault[],
): Readonly<Record<'available' | 'refused', readonly string[]>> {
  const real = faults.filter(({ kind }) => kind !== 'none' && !isStep(kind));
  const isAvailable = (fault: AnyFault): boolean => missingParts(fault, topology).length === 0;
  return {
    available: real.filter(isAvailable).map(({ kind }) => kind),
    refused: real.filter((fault) => !isAvailable(fault)).map(({ kind }) => kind),
  };
}

const missingParts = ({ parts }: Pick<AnyFault, 'parts'>, topology: Topology): readonly Part[] =>
  parts.filter((part) => !platformPlanOf(topology).parts.has.includes(part));
