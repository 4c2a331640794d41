import type { Topology } from '../../core/model/topology.ts';
import type { Layers } from '../../core/product/layers.ts';
import type { PeriodicTimer } from '../../core/product/periodic-timer.ts';
import type { Product } from '../../core/product/product.ts';
import { pacemakerFiles } from './config/files.ts';
import { fitsDeployment } from './config/node-count.ts';
import { clusterSettings, pacemakerCosts } from './costs.ts';
import { pacemakerLosses } from './durability.ts';
import { pacemakerPromise } from './guarantees.ts';
import { PACEMAKER } from './names.ts';
import { predictFrom } from './predict.ts';
import { pacemakerRecovery } from './recovery.ts';
import { pacemaker } from './topology.ts';
import { pacemakerVersions } from './versions.ts';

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
