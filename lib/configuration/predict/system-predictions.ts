import { productNamed } from '../../clusters/built-in/index.ts';
import type { Layers } from '../../model/product/layers.ts';
import type { Loss, MultiNodeLoss, PredictedCost } from '../../model/product/loss.ts';
import { earliestDetectionMs, type Prediction } from '../../model/product/prediction.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import type { Selection } from '../../model/scenario/target.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { whyNotPredicted } from '../../model/scenario/versioned.ts';
import { lossModeOf, lostService, roleOf, type SingleLoss, singleLossOf } from './single-loss.ts';

/** The effect of a fault, as predicted from a system's configuration. */
export interface FaultPrediction {
  readonly system: string;
  /** The event that is predicted, and any condition. */
  readonly of: string;
  readonly prediction: Prediction;
  /** The prediction if the fault lasted long enough to be detected. */
  readonly uncut: Prediction;
  /** `service`: how long clients wait. `return`: how long the node takes to come back. */
  readonly about: 'service' | 'return';
  /** Whether the fault certainly hits the node that matters. Otherwise there may be no outage. */
  readonly sure: boolean;
  /** Whether the outage lasts as long even if the fault is healed earlier. */
  readonly outlasts: boolean;
}

/** Returns the folders of a system's files. */
export type LayersOf = (system: string) => Layers;

/**
 * Each system's prediction for a fault that affects one machine or one service at a time. Faults on
 * several machines at once are predicted if the product has a formula for them.
 *
 * @param layersOf the files to use instead of the topology's own
 * @param clientsOf the system whose clients to predict for: a proxy has separate check timers for each service
 */
export function predictionsOf(
  injection: Injection,
  topology: Topology,
  layersOf: LayersOf = (system) => ownLayers(topology, system),
  clientsOf?: string,
): readonly FaultPrediction[] {
  // The timers of a repetition depend on the one before it.
  const gone = injection.repeat ? undefined : singleLossOf(injection, topology);
  return topology.systems.flatMap(({ name }) => {
    if (whyNotPredicted(topology, name) !== undefined) return [];
    const found =
      gone === undefined
        ? (costOfCrash(name, injection, topology, layersOf) ??
          costOfMany(name, injection, topology, layersOf))
        : costOfOne(name, injection, { ...gone, clientsOf }, topology, layersOf);
    if (found === undefined) return [];
    const { about = 'service', sure = true, outlasts = false, prediction: uncut } = found;
    return [
      {
        system: name,
        about,
        sure,
        outlasts,
        uncut,
        ...limitedByFaultDuration(found, injection, gone),
      },
    ];
  });
}

function costOfOne(
  system: string,
  { target }: Injection,
  gone: SingleLoss,
  topology: Topology,
  layersOf: LayersOf,
): PredictedCost | undefined {
  if (!isHit(system, gone) || isElsewhere(system, target, topology)) return undefined;
  const { systems: _, ...loss } = gone;
  const isMeant = target.system === undefined || target.system === system;
  return costOf(system, isMeant ? loss : { ...loss, role: 'any' }, topology, layersOf);
}

function costOfCrash(
  system: string,
  { fault, target }: Injection,
  topology: Topology,
  layersOf: LayersOf,
): PredictedCost | undefined {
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
  injection: Injection,
  topology: Topology,
  layersOf: LayersOf,
): PredictedCost | undefined {
  const lost = multipleLossOf(injection, topology, system);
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
): PredictedCost | undefined =>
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
  { selection }: Injection['target'],
  { machines }: Topology,
): boolean {
  const candidates = machines.filter(({ name }, index) =>
    selection.select === 'named'
      ? selection.names.includes(name)
      : selection.select === 'machine' && selection.number === index + 1,
  );
  return (
    candidates.length > 0 &&
    !candidates.some(({ services }) => services.some((one) => one.system === system))
  );
}

/**
 * Whether a loss affects a system. Losing a machine affects all systems, losing a service only its
 * own.
 */
const isHit = (system: string, { service, systems }: SingleLoss): boolean =>
  service === undefined ||
  (systems.includes(system) && (productNamed(system)?.costs?.carrier ?? service) === service);

/**
 * Limits a prediction by the fault's duration. If a silent node returns before its failure is
 * detected, clients only wait that long. An outage without failover ends when the node returns.
 */
function limitedByFaultDuration(
  { of, prediction, outlasts }: PredictedCost,
  { fault: { lastsMs } }: Injection,
  gone: SingleLoss | undefined,
): Pick<FaultPrediction, 'of' | 'prediction'> {
  if (outlasts || prediction.ends === 'by hand') return { of, prediction };
  const lasts = (knob: string, minMs: number): Prediction => {
    const part = { part: 'detected', knob, minMs, maxMs: lastsMs } as const;
    return { minMs, maxMs: lastsMs, parts: [part] };
  };
  const foundOut = earliestDetectionMs(prediction);
  if (gone?.how === 'silent' && lastsMs < foundOut && Number.isFinite(foundOut)) {
    return {
      of: `${of}: healed before it is detected`,
      prediction: lasts('healed before detection', 0),
    };
  }
  if (Number.isFinite(prediction.maxMs)) return { of, prediction };
  return {
    of: `${of}; or longer, because the outage ends only when the node returns`,
    prediction: lasts('until the node returns', Math.min(prediction.minMs, lastsMs)),
  };
}

/** The folders of a system's files. Each overrides the one before. */
export function ownLayers({ machines }: Topology, system: string): readonly string[] {
  const services = machines.flatMap((machine) => machine.services);
  const config = services.find((one) => one.system === system && one.config !== undefined)?.config;
  if (config === undefined) throw new RangeError(`${system} has no files`);
  return [config.folder, ...(config.overlays ?? [])];
}

/**
 * What a system loses if a fault affects several machines at once. Undefined if it may lose
 * nothing.
 */
function multipleLossOf(
  { fault, target }: Injection,
  { machines }: Topology,
  system: string,
): MultiNodeLoss | undefined {
  const way = lossModeOf(fault);
  const { selection, order, system: among } = target;
  const service = lostService({ fault, target });
  if (way === undefined || order.order !== 'together') return undefined;
  const has = (name: string, only?: string) =>
    machines
      .filter(({ services }) =>
        services.some((one) => one.system === name && (only === undefined || one.name === only)),
      )
      .map((machine) => machine.name);
  const selectable = machines
    .filter(({ services }) => services.some(({ name }) => name === (target.service ?? name)))
    .map(({ name }) => name);
  const own = has(system, service).filter((name) => selectable.includes(name));
  const candidates = among === undefined ? machines.map(({ name }) => name) : has(among);
  const count = minimumHit(selection, own, candidates);
  if (count === 0) return undefined;
  return { ...way, count, ...(service === undefined ? {} : { service }) };
}

/**
 * The minimum number of the system's machines that are hit: assumes that other machines are
 * selected first.
 */
function minimumHit(
  selection: Selection,
  own: readonly string[],
  candidates: readonly string[],
): number {
  if (selection.select === 'named') {
    return own.filter((name) => selection.names.includes(name)).length;
  }
  const others = candidates.filter((name) => !own.includes(name)).length;
  return Math.max(0, hitBy(selection, candidates.length) - others);
}

function hitBy(selection: Selection, machines: number): number {
  switch (selection.select) {
    case 'all':
      return machines;
    case 'majority':
      return Math.floor(machines / 2) + 1;
    case 'minority':
      return Math.ceil(machines / 2) - 1;
    case 'some':
      return selection.count;
    // The number of machines with a role is not known in advance.
    default:
      return 0;
  }
}
