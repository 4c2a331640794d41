import type { Clock } from '../../../lib/core/async/clock.ts';
import type { MachineDisk } from '../../../lib/core/cluster/disk.ts';
import type { Machine } from '../../../lib/core/cluster/machine.ts';
import type { MachineNetwork } from '../../../lib/core/cluster/network.ts';
import type { Service } from '../../../lib/core/cluster/service.ts';

/**
 * Machines that record the time of the first disruptive command. A fault runs checks before it
 * sends one.
 */
export interface CommandWatch {
  readonly machines: readonly Machine[];
  /** The clock time of the first command to any machine. Undefined if there was none. */
  orderedAt(): number | undefined;
}

const ofService: readonly (keyof Service)[] = ['kill', 'stop', 'pause', 'limit'];
const ofNetwork: readonly (keyof MachineNetwork)[] = ['impose'];
const ofDisk: readonly (keyof MachineDisk)[] = ['turn', 'fill', 'failFileSystem'];
const ofMachine: readonly (keyof Machine)[] = ['powerOff', 'shutDown', 'skew'];

export function watchCommands(machines: readonly Machine[], clock: Clock): CommandWatch {
  let orderedAt: number | undefined;
  const note = () => {
    orderedAt ??= clock.now();
  };
  return {
    machines: machines.map((machine) => ({
      ...noting(machine, ofMachine, note),
      services: machine.services.map((service) => noting(service, ofService, note)),
      network: noting(machine.network, ofNetwork, note),
      disk: noting(machine.disk, ofDisk, note),
    })),
    orderedAt: () => orderedAt,
  };
}

/** A copy of `target` that calls `note` before each of the given methods. */
function noting<T extends object>(target: T, verbs: readonly (keyof T)[], note: () => void): T {
  const noted = verbs.map((verb) => {
    const act: unknown = target[verb];
    if (typeof act !== 'function') throw new RangeError(`${String(verb)} is not a method`);
    return [
      verb,
      (...words: readonly unknown[]) => {
        note();
        return act.apply(target, words);
      },
    ];
  });
  return { ...target, ...Object.fromEntries(noted) };
}
