import {
  between,
  cuttingPower,
  isolating,
  killing,
  oneMachine,
  pausing,
  rebooting,
  stopping,
  withRole,
} from '../../../faults/moves.ts';
import { twoPrimaries } from '../../../judge/measures/assertions.ts';
import { type DurabilitySetting, type Loss, NO_LOSS } from '../../../model/product/durability.ts';
import type { Layers } from '../../../model/product/layers.ts';
import { type ConfigTexts, lastOf } from '../../../model/product/parsed-setting.ts';
import type { PeriodicTimer } from '../../../model/product/periodic-timer.ts';
import type { Product } from '../../../model/product/product.ts';
import type { ProductPromise } from '../../../model/product/survival-promise.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { set } from '../../../workloads/set.ts';
import { pacemakerFiles } from './config/files.ts';
import { fitsDeployment } from './config/node-count.ts';
import { readCib } from './config/parse-cib.ts';
import { FALSE } from './config/values.ts';
import { clusterSettings, pacemakerCosts } from './costs.ts';
import { PACEMAKER, pacemakerVersions } from './names.ts';
import { predictFrom } from './predict.ts';
import { pacemakerRecovery } from './recovery.ts';
import { pacemaker } from './topology.ts';

/** The monitor interval. A successful monitor logs nothing. */
const pacemakerTimers = (layers: Layers, { settings }: Topology): readonly PeriodicTimer[] =>
  predictFrom('program', layers, clusterSettings.parse(settings))
    .parts.filter(({ part, maxMs }) => part === 'detected' && Number.isFinite(maxMs))
    .map(({ maxMs }) => ({
      name: 'monitor',
      tick: 'a run of the monitor',
      periodMs: maxMs,
      isRelevantTo: ({ fault }) => fault === 'crash',
    }));

/**
 * With fencing, one node may fail in any way: the disk is never mounted twice, and nothing is lost.
 */
const pacemakerPromise: ProductPromise = {
  usual: () => ({
    topology: pacemaker({ service: 'database' }),
    workloads: [set({ on: PACEMAKER, ratePerSecond: 40, clients: 2 })],
  }),
  moves: [
    ...[killing, pausing, isolating, cuttingPower].map((move) =>
      move(withRole('primary'), between(1, 12)),
    ),
    ...[cuttingPower, stopping, rebooting].map((move) => move(oneMachine, between(1, 12))),
  ],
  expect: [twoPrimaries.never],
  hosts: [PACEMAKER],
  atOnce: (nodes) => Math.max(1, Math.ceil(nodes / 2) - 1),
  without: ['faults on the power switch and the storage: neither is redundant'],
};

export const pacemakerProduct: Product = {
  name: PACEMAKER,
  topology: pacemaker,
  versions: pacemakerVersions,
  usualMs: { cluster: 35_000, rejoin: 5_000 },
  files: pacemakerFiles,
  fits: fitsDeployment,
  losses: pacemakerLosses,
  costs: pacemakerCosts,
  recovery: pacemakerRecovery,
  timers: pacemakerTimers,
  promise: pacemakerPromise,
  effective: { ignoredInLog: /^not as in its files: (.*)/ },
};

const knob = 'stonith-enabled';

/** Without fencing a silent node counts as stopped: pacemaker-schedulerd(7). */
export function pacemakerLosses(texts: ConfigTexts): readonly DurabilitySetting[] {
  const { settings } = readCib(texts);
  // The name from Pacemaker 3.0.2 on. It wins over the old one.
  const fences = !FALSE.test(
    (lastOf(settings, 'fencing-enabled') ?? lastOf(settings, knob))?.value ?? '',
  );
  return [{ system: PACEMAKER, knob, value: `${fences}`, ...(fences ? NO_LOSS : SPLIT_BRAIN) }];
}

const SPLIT_BRAIN: Loss = {
  extent: 'some',
  needsPartition: true,
  loses: 'writes made while two nodes both run the service during a partition',
};
