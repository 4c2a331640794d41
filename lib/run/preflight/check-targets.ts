import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { entryName } from '../../core/model/step.ts';
import type { System } from '../../core/model/system.ts';
import { describeTarget, type Selection, type Target } from '../../core/model/target.ts';
import { possibleTargets } from '../phases/chaos/plan-faults.ts';

/** Rejects a target that can never select a machine, and a wait for a role that never comes. */
export function checkTargets({ setup = [], schedule, topology }: Scenario): void {
  const entries = [
    ...setup.map(({ step, target }, index) => ({
      name: `setup step ${index + 1}`,
      fault: step,
      target,
    })),
    ...schedule.map(({ fault, target }, index) => ({
      name: entryName(fault.kind, index),
      fault,
      target,
    })),
  ];
  for (const { name, fault, target } of entries) {
    const machines = possibleTargets(target, topology);
    if (machines.length === 0) {
      const hosts = topology.machines.filter(({ services }) =>
        services.some((one) => one.name === target.service),
      );
      throw new UsageError(`${name}: no machine matches the target ${describeTarget(target)}`, {
        hint:
          hosts.length === 0
            ? `Choose a machine that runs ${target.system}.`
            : `${target.service} runs on ${hosts.map((one) => one.name).join(', ')}.`,
      });
    }
    const services = topology.machines.flatMap((one) =>
      machines.includes(one.name) ? one.services : [],
    );
    const placed = topology.systems.filter((one) =>
      services.some(({ system }) => system === one.name),
    );
    assertRole(name, roleIn(target.selection), systemsOf(target, placed));
    if (fault.kind === 'wait') assertRole(name, fault.settings['until'], placed);
  }
}

function roleIn(selection: Selection): string | undefined {
  if (selection.select === 'primaries') return 'primary';
  if (selection.select === 'replicas') return 'replica';
  return selection.select === 'role' ? selection.role : undefined;
}

const systemsOf = ({ system }: Target, placed: readonly System[]): readonly System[] =>
  placed.filter(({ name }) => name === (system ?? name));

function assertRole(entry: string, role: unknown, systems: readonly System[]): void {
  if (role !== 'primary' && role !== 'replica') return;
  if (systems.some(({ roles }) => roles?.includes(role) ?? true)) return;
  const reported = [...new Set(systems.flatMap(({ roles = [] }) => roles))];
  const instead =
    reported.length === 0
      ? 'its nodes report no roles'
      : `its nodes report only ${reported.join(', ')}`;
  throw new UsageError(
    `${entry}: ${systems.map(({ name }) => name).join(' with ')} has no role ${role}; ${instead}`,
    {
      hint: `A target can name a machine, or have one of these roles: ${[...reported, 'serving', 'any'].join(', ')}.`,
    },
  );
}
