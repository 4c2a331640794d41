import type { Layers } from './layers.ts';
import type { Prediction } from './prediction.ts';
import type { WorkloadSettings } from './system.ts';
import type { Topology } from './topology.ts';

/** What a blow takes away, one machine at a time. */
export interface Loss {
  /** `dies`: its kernel refuses. `silent`: nothing answers. `leaves`: it says goodbye. */
  readonly how: 'dies' | 'silent' | 'leaves';
  /** Whether its processes begin anew when it returns, or go on where they were. */
  readonly returns: 'anew' | 'as it was';
  /** Which role the machine has; `any` where that is not known before. */
  readonly role: 'primary' | 'replica' | 'any';
  /** The only service that is gone; absent for all. */
  readonly service?: string;
  /** The system whose clients are meant, where they come through this one. */
  readonly clientsOf?: string | undefined;
}

/** What a blow takes away at several machines at once. */
export interface ManyLost extends Omit<Loss, 'role'> {
  /** How many of the machines that the product has, at least. */
  readonly count: number;
}

/** What a product must know to foretell what a loss costs it. */
export interface LossAt {
  readonly topology: Topology;
  /** The folders of its own files, each on top of the one before. */
  readonly layers: () => Layers;
  /** What the loss of the machine that matters costs another product there; undefined where that is not known. */
  readonly costOf: (system: string) => Prediction | undefined;
}

export interface FoundCost {
  /** What it is the cost of: 'a node that dies'. */
  readonly of: string;
  readonly prediction: Prediction;
  /** How long the node takes to come back, instead of how long clients wait. */
  readonly about?: 'return';
  /** The loss may also fall on one that costs nothing. */
  readonly sure?: false;
  /** The return of what is lost shortens nothing: it must wait as all others do. */
  readonly outlasts?: true;
}

/** What a product's files foretell of blows. */
export interface Costs {
  /** Undefined for a loss of which no formula is known. */
  readonly of: (loss: Loss, at: LossAt) => FoundCost | undefined;
  /** The same for one program within a service, of a product that supervises some. */
  readonly ofCrash?: (program: string, loss: Loss, at: LossAt) => FoundCost | undefined;
  /** The same for several machines at once. */
  readonly ofMany?: (lost: ManyLost, at: LossAt) => FoundCost | undefined;
  /** The service with which a node is gone; each of its services if this is not given. */
  readonly carrier?: string;
  /** What its clients come through where the topology has it: the later of both losses counts for them. */
  readonly behind?: string;
  /** Workloads that wait for something else than `of` says, by their settings. */
  readonly exempts?: (settings: WorkloadSettings) => boolean;
}

/** Which one the blow falls on may not be known before. */
export const costOfLeader = (of: string, { role }: Loss, prediction: Prediction): FoundCost =>
  role === 'primary'
    ? { of, prediction }
    : { of: `${of}, if it is that one`, prediction, sure: false };
