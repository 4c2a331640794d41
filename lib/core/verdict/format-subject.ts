import type { Subject } from './measure.ts';

/** Formats the subject of a finding: `set, fault 1`. */
export function formatSubject({ workload, system, machine, blow, step }: Subject): string {
  const number = step === undefined ? '' : `.${step + 1}`;
  const words = [
    workload,
    system,
    machine,
    blow === undefined ? undefined : `fault ${blow + 1}${number}`,
  ];
  return words.filter((word) => word !== undefined).join(', ');
}
