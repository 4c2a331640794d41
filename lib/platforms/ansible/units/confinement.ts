import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Confinement } from '../../../core/history/format/run-events.ts';
import type { InspectedMachine } from './inspector.ts';

/** Which of these services run under an AppArmor profile of the host. On a server, they would not. */
export async function confinedAmong(
  services: readonly string[],
  { systemd: { units, ask, guest }, processesOf }: InspectedMachine,
): Promise<readonly Confinement[]> {
  // Without a security module, the kernel refuses to read this file.
  const labelOf = (pid: number): Promise<string> =>
    ask('read', `/proc/${pid}/attr/current`).catch(() => '');
  if ((await labelOf(1)).trim() !== 'unconfined') return [];
  const found = await allAfterSettled(
    units.map(async (unit) => {
      const service = `${guest.machine.name}/${unit.name}`;
      const processes = services.includes(service) ? (await processesOf(unit)).all : [];
      const labels = await allAfterSettled(processes.map(({ pid }) => labelOf(pid)));
      const profiles = labels.flatMap(
        (label) => /^(.*) \((?:enforce|kill)\)/.exec(label)?.[1] ?? [],
      );
      return [...new Set(profiles)].map((profile) => ({ service, profile }));
    }),
  );
  return found.flat();
}
