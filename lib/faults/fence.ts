import { allEnded } from '../core/all-ended.ts';
import type { FencingContext } from '../core/fencing.ts';
import type { Proof } from '../core/history.ts';
import type { Instant } from '../core/instant.ts';
import type { Machine } from '../core/machine.ts';
import type { Service } from '../core/service.ts';
import { proofOfEnd } from './deaths.ts';
import { directionsOf, key, vantagesOf, whoHearsWhom } from './hearing.ts';
import type { Outlet } from './outlet.ts';
import { nameOf, pidsOf } from './proofs.ts';

/** A machine that the switch keeps off. */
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

/** Switches a machine off, and records it with its proofs: its processes are gone, and nobody hears it. */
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
      ...{ t: timeline.at(at), type: 'fence', power, machine, by, uncertaintyMs },
      ...{ orderedAt: timeline.at(orderedAt), proofs: [...proofs] },
    });
  const pids = await pidsOf(services);
  const instant = await outlet.switchOff();
  progress(`${by} fenced ${machine}`);
  const proofs = await allEnded([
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
      const ran = (service: Service) => (hasPower ? (pids.get(service) ?? 0) : 0);
      record('on', back, await allEnded(services.map((one) => proofOfReturn(one, ran(one)))));
    },
  };
}

/** A fenced machine was often silent before. That others are heard in the same look shows that the look works. */
async function proofOfSilence(
  machine: Machine,
  { machines, clients, clock }: FencingContext,
): Promise<Proof> {
  const vantages = vantagesOf(machines, clients);
  const heard = await whoHearsWhom(vantages, clock);
  const open = directionsOf([machine], vantages)
    .map(key)
    .filter((direction) => heard.has(direction));
  return {
    claim: `${machine.name} hears nobody and is heard by nobody, while others are`,
    vantage: 'the receiving ends',
    observed:
      open.length > 0
        ? `datagrams arrive: ${open.join(', ')}`
        : `${heard.size} other directions carry datagrams`,
    holds: open.length === 0 && heard.size > 0,
  };
}

/** @param pidBefore 0 of one that a blow had ended: the cure of that starts it, and proves it */
async function proofOfReturn(service: Service, pidBefore: number): Promise<Proof> {
  const { running, pid } = await service.state();
  return {
    claim: `${nameOf(service)} runs anew, unless a blow keeps it down`,
    vantage: 'engine',
    observed: running ? `pid ${pid}` : 'it does not run',
    holds: pidBefore === 0 || (running && pid !== pidBefore),
  };
}
