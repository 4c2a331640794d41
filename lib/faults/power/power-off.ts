import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import { firstInstant, type Instant } from '../../history/instant.ts';
import { type Direction, directionKey } from '../../history/links.ts';
import type { MachineWith } from '../../model/cluster/parts.ts';
import type { ActiveFault, FaultContext } from '../../model/scenario/fault.ts';
import {
  type Connectivity,
  directionsOf,
  observersOf,
  probeConnectivity,
  proofsOfCut,
  watchCut,
} from '../network/connectivity.ts';
import { proofOfEnd } from '../process/exits.ts';
import { proofsOfHavingRun, statesOf } from '../proofs.ts';
import { simultaneously } from '../simultaneously.ts';
import { type AtBoot, proofsOfBoot } from './boot.ts';

/**
 * Cuts the power of the targets with `off`. The proofs are that they neither send nor receive, and
 * that their processes are gone.
 */
export async function powerOffWithProofs(
  { clock, machines, others, clients, expectedServices, links, followsEvent }: FaultContext,
  off: () => Promise<Instant>,
  atBoot: AtBoot = 'started',
): Promise<ActiveFault> {
  const services = machines.flatMap((machine) => machine.services);
  const observers = observersOf([...machines, ...others], clients);
  const all = await statesOf(services);
  // A service that a step has stopped need not have run. Nor need one whose shutdown may have been the event.
  const states = new Map(
    [...all].filter(
      ([service, { running, finished }]) =>
        running || (expectedServices.has(service) && !finished && !followsEvent),
    ),
  );
  if (atBoot === 'stopped') for (const service of services) expectedServices.delete(service);
  const probe = (): Promise<Connectivity> => probeConnectivity(observers, clock);
  const open = links?.own ?? (await probe());
  const watched = watchCut(directionsOf(machines, observers), open, { observers, clock });
  const instant = await off();
  const proveEnds = (): Promise<readonly Proof[]> =>
    allAfterSettled(
      [...states.keys()].map((service) =>
        proofOfEnd(service, 'is gone', (code) => code !== undefined),
      ),
    );
  const proveSilence = async (): Promise<readonly Proof[]> => {
    const { before, now } = await watched.probe(probe);
    const heard = new Set([...before, ...now]);
    const cut = machines.flatMap((machine) => leftToCut(directionsOf([machine], observers), heard));
    return proofsOfCut(cut, before, now);
  };
  return {
    ...instant,
    prove: async () => [
      ...proofsOfHavingRun(states),
      ...(await proveEnds()),
      ...(await proveSilence()),
    ],
    proveHealed: async () => [await watched.proveHealed(), ...(await proofsOfBoot(states, atBoot))],
  };
}

/** Shuts the targets down cleanly. */
export const shutDownWithProofs = (context: FaultContext<'power'>): Promise<ActiveFault> =>
  powerOffWithProofs(context, async () =>
    firstInstant(await allAfterSettled(context.machines.map(({ power }) => power.shutDown()))),
  );

/** Cuts the power of the targets, and then changes their disks. `change` returns its proofs. */
export async function whilePowerIsCut(
  context: FaultContext<'power' | 'disk'>,
  atBoot: AtBoot,
  change: (machine: MachineWith<'disk'>) => Promise<Proof | readonly Proof[]>,
): Promise<ActiveFault> {
  const { clock, machines } = context;
  const cut = () => simultaneously(machines, clock, ({ power }, when) => power.cut(when));
  const active = await powerOffWithProofs(context, cut, atBoot);
  // The proofs of the power cut need the old containers.
  const proofs = await active.prove();
  const changed = await allAfterSettled(machines.map(change));
  return { ...active, prove: async () => [...proofs, ...changed.flat()] };
}

/**
 * The directions whose silence can prove the power cut: those that have carried traffic. A machine
 * that is fenced is often partly cut off already. If none has, all are returned, so that the proof
 * fails.
 */
function leftToCut(all: readonly Direction[], heard: Connectivity): readonly Direction[] {
  const open = all.filter((direction) => heard.has(directionKey(direction)));
  return open.length > 0 ? open : all;
}
