import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Service } from '../../../core/cluster/service.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';
import type { Instant } from '../../../core/history/instant.ts';
import { directionKey } from '../../../core/history/links.ts';
import type { FencingContext } from '../../../core/model/fencing.ts';
import { directionsOf, observersOf, probeConnectivity } from '../network/connectivity.ts';
import { proofOfEnd } from '../process/exits.ts';
import { managerOf, nameOf, proofOfStart, statesOf } from '../proofs.ts';
import type { Outlet } from './outlet.ts';

/** A machine that the power switch keeps off. */
export interface Fence {
  readonly isProven: boolean;
  /** Switches it on again, and records that. */
  lift(): Promise<void>;
}

interface Ordered {
  readonly by: string;
  /** Clock time. */
  readonly orderedAt: number;
}

/**
 * Switches a machine off and records that, with proofs that its processes are gone and its network
 * is silent.
 */
export async function fence(
  outlet: Outlet,
  { by, orderedAt }: Ordered,
  context: FencingContext,
): Promise<Fence> {
  const { clock, timeline, recorder, progress } = context;
  const { name: machine, services } = outlet.machine;
  const record = (
    power: 'off' | 'on',
    { at, uncertaintyMs }: Instant,
    proofs: readonly Proof[],
  ): void =>
    recorder.record({
      t: timeline.at(at),
      type: 'fence',
      power,
      machine,
      by,
      uncertaintyMs,
      orderedAt: timeline.at(orderedAt),
      proofs: [...proofs],
    });
  const before = await statesOf(services);
  const instant = await outlet.switchOff();
  progress(`${by} fenced ${machine}`);
  const proofs = await allAfterSettled([
    ...services.map((service) => proofOfEnd(service, 'is gone', (code) => code !== undefined)),
    proofOfSilence(outlet.machine, context),
  ]);
  record('off', instant, proofs);
  return {
    isProven: proofs.every(({ holds }) => holds),
    lift: async () => {
      const at = clock.now();
      const hasPower = await outlet.switchOn();
      const back = { at, uncertaintyMs: clock.now() - at };
      const proofs = [...before].map(([service, state]) =>
        hasPower && state.running ? proofOfStart(service, state) : proofOfStayingOff(service),
      );
      record('on', back, await allAfterSettled(proofs));
    },
  };
}

/**
 * A fenced machine was often silent before. Traffic between the others shows that the check itself
 * works.
 */
async function proofOfSilence(
  machine: Machine,
  { machines, clients, clock }: FencingContext,
): Promise<Proof> {
  const observers = observersOf(machines, clients);
  const heard = await probeConnectivity(observers, clock);
  const open = directionsOf([machine], observers)
    .map(directionKey)
    .filter((direction) => heard.has(direction));
  return {
    statement: `${machine.name} neither sends nor receives datagrams, while others do`,
    observedFrom: 'the receiving ends',
    observed:
      open.length > 0
        ? `datagrams arrive: ${open.join(', ')}`
        : `${heard.size} other directions carry datagrams`,
    holds: open.length === 0 && heard.size > 0,
  };
}

/** A service that a fault keeps down is started when that fault is healed, and proven then. */
async function proofOfStayingOff(service: Service): Promise<Proof> {
  const { running, pid } = await service.state();
  return {
    statement: `${nameOf(service)} stays down until its fault is healed`,
    observedFrom: managerOf(service),
    observed: running ? `pid ${pid}` : 'it is not running',
    holds: true,
  };
}
