import { fixtureFolder } from '../../core/package-folder.ts';
import type { Product } from '../../core/product.ts';
import type { Topology } from '../../core/topology.ts';
import { withEnvironment, withServices } from '../../core/with-services.ts';
import { cephCosts } from './costs.ts';
import { cephEffective } from './effective.ts';
import { cephFiles } from './files.ts';
import { ceph } from './index.ts';
import { cephLosses } from './losses.ts';
import { CEPH } from './port.ts';
import { cephGuarantees } from './promise.ts';
import { cephRecovery } from './recovery.ts';

export const cephProduct: Product = {
  name: CEPH,
  topology: ceph,
  usualMs: { cluster: 55_000, rejoin: 9_000 },
  files: cephFiles,
  effective: cephEffective,
  losses: cephLosses,
  costs: cephCosts,
  recovery: cephRecovery,
  promise: cephGuarantees,
  cpu: { underLoadPercent: 58 },
  plainStart: {
    what: 'a mini Ceph',
    way: 'mkfs of monitors and OSDs, then the pool',
    // Follows Ceph's manual deployment guide. Each step starts as soon as its dependencies respond.
    topology: fromScratch,
    prepared: 'in the image',
    limitMs: 8_000,
  },
};

const SCRIPTS = '/etc/ceph/from-scratch';
const PATH = `${SCRIPTS}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`;
const overlays = [fixtureFolder('variants/ceph-from-scratch')];

function fromScratch(): Topology {
  return withServices(ceph(), (service) => ({
    ...withEnvironment(service, { PATH }),
    ...(service.config === undefined ? {} : { config: { ...service.config, overlays } }),
    arguments: (self, all) => ['from-scratch', ...service.arguments(self, all)],
  }));
}
