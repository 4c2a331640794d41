import type { Layers } from '../core/layers.ts';
import type { FoundCost, Loss } from '../core/loss.ts';
import { foundOutMs, type Prediction } from '../core/prediction.ts';
import type { Blow } from '../core/schedule.ts';
import type { Topology } from '../core/topology.ts';
import { productNamed } from '../systems/index.ts';
import { type Gone, howGone, roleOf } from './how-gone.ts';
import { howManyGone } from './how-many-gone.ts';

/** What a system's configuration predicts of a blow. */
export interface BlowPrediction {
  readonly system: string;
  /** What it is the cost of, and on what condition. */
  readonly of: string;
  readonly prediction: Prediction;
  /** The same if the blow lasted long enough to be missed. */
  readonly uncut: Prediction;
  /** `service`: how long clients wait. `return`: how long the node takes to come back. */
  readonly about: 'service' | 'return';
  /** Whether it falls on the one that matters; else it may also cost nothing. */
  readonly sure: boolean;
  /** Whether it is no shorter for what comes back before. */
  readonly outlasts: boolean;
}

/** Where a system's files lie. */
export type LayersOf = (system: string) => Layers;

/**
 * What each system's configuration says of a blow that takes one machine at a time, or one service; of several at
 * once, where that is known.
 *
 * @param layersOf where other files than the topology's own are meant
 * @param clientsOf the system whose clients are meant: a proxy checks each service by timers of its own
 */
export function predictionsOf(
  blow: Blow,
  topology: Topology,
  layersOf: LayersOf = (system) => ownLayers(topology, system),
  clientsOf?: string,
): readonly BlowPrediction[] {
  const gone = howGone(blow, topology);
  return topology.systems.flatMap(({ name }) => {
    const found =
      gone === undefined
        ? (costOfCrash(name, blow, topology, layersOf) ??
          costOfMany(name, blow, topology, layersOf))
        : costOfOne(name, blow, { ...gone, clientsOf }, topology, layersOf);
    if (found === undefined) return [];
    const { about = 'service', sure = true, outlasts = false, prediction: uncut } = found;
    return [{ system: name, about, sure, outlasts, uncut, ...inTime(found, blow, gone) }];
  });
}

function costOfOne(
  system: string,
  { target }: Blow,
  gone: Gone,
  topology: Topology,
  layersOf: LayersOf,
): FoundCost | undefined {
  if (!isHit(system, gone) || isElsewhere(system, target, topology)) return undefined;
  const { systems: _, ...loss } = gone;
  const isMeant = target.system === undefined || target.system === system;
  return costOf(system, isMeant ? loss : { ...loss, role: 'any' }, topology, layersOf);
}

function costOfCrash(
  system: string,
  { fault, target }: Blow,
  topology: Topology,
  layersOf: LayersOf,
): FoundCost | undefined {
  const role = roleOf(target);
  if (fault.kind !== 'crash' || role === undefined) return undefined;
  return productNamed(system)?.costs?.ofCrash?.(
    String(fault.settings['program']),
    { how: 'dies', returns: 'anew', role },
    { topology, layers: () => layersOf(system), costOf: () => undefined },
  );
}

function costOfMany(
  system: string,
  blow: Blow,
  topology: Topology,
  layersOf: LayersOf,
): FoundCost | undefined {
  const lost = howManyGone(blow, topology, system);
  return lost === undefined
    ? undefined
    : productNamed(system)?.costs?.ofMany?.(lost, {
        topology,
        layers: () => layersOf(system),
        costOf: () => undefined,
      });
}

const costOf = (
  system: string,
  loss: Loss,
  topology: Topology,
  layersOf: LayersOf,
): FoundCost | undefined =>
  productNamed(system)?.costs?.of(loss, {
    topology,
    layers: () => layersOf(system),
    costOf: (other) =>
      topology.systems.some(({ name }) => name === other)
        ? costOf(other, { ...loss, role: 'primary' }, topology, layersOf)?.prediction
        : undefined,
  });

/** Whether the target names machines, and none of them runs the system: a compute host has no database. */
function isElsewhere(
  system: string,
  { selection }: Blow['target'],
  { machines }: Topology,
): boolean {
  const meant = machines.filter(({ name }, index) =>
    selection.select === 'named'
      ? selection.names.includes(name)
      : selection.select === 'machine' && selection.number === index + 1,
  );
  return (
    meant.length > 0 && !meant.some(({ services }) => services.some((one) => one.system === system))
  );
}

/** A machine that goes takes every system along; a service its own. */
const isHit = (system: string, { service, systems }: Gone): boolean =>
  service === undefined ||
  (systems.includes(system) && (productNamed(system)?.costs?.carrier ?? service) === service);

/**
 * A silence that ends before anybody has missed it is waited for, and that is all. Where nothing else ends it, the
 * return of what is lost does.
 */
function inTime(
  { of, prediction, outlasts }: FoundCost,
  { fault: { lastsMs } }: Blow,
  gone: Gone | undefined,
): Pick<BlowPrediction, 'of' | 'prediction'> {
  if (outlasts || prediction.ends === 'by hand') return { of, prediction };
  const lasts = (knob: string, minMs: number): Prediction => {
    const part = { part: 'detected', knob, minMs, maxMs: lastsMs } as const;
    return { minMs, maxMs: lastsMs, parts: [part] };
  };
  const foundOut = foundOutMs(prediction);
  if (gone?.how === 'silent' && lastsMs < foundOut && Number.isFinite(foundOut)) {
    return {
      of: `${of}: healed before it is missed`,
      prediction: lasts('healed before that', 0),
    };
  }
  if (Number.isFinite(prediction.maxMs)) return { of, prediction };
  return {
    of: `${of}; or longer, as only its return ends it`,
    prediction: lasts('its return', Math.min(prediction.minMs, lastsMs)),
  };
}

/** The folders of a system's files, each on top of the one before. */
export function ownLayers({ machines }: Topology, system: string): readonly string[] {
  const services = machines.flatMap((machine) => machine.services);
  const config = services.find((one) => one.system === system && one.config !== undefined)?.config;
  if (config === undefined) throw new RangeError(`${system} has no files`);
  return [config.folder, ...(config.overlays ?? [])];
}
