import { fixtureFolder } from '../../core/package-folder.ts';
import type { Product } from '../../core/product.ts';
import { withEnvironment, withServices } from '../../core/with-services.ts';
import { rabbitmqCosts } from './costs.ts';
import { rabbitmqEffective } from './effective.ts';
import { rabbitmqFiles } from './files.ts';
import { rabbitmq } from './index.ts';
import { rabbitmqLosses } from './losses.ts';
import { RABBITMQ } from './port.ts';
import { rabbitmqGuarantees } from './promise.ts';
import { rabbitmqRecovery } from './recovery.ts';
import { rabbitmqTimers } from './rhythms.ts';

export const rabbitmqProduct: Product = {
  name: RABBITMQ,
  topology: rabbitmq,
  usualMs: { cluster: 60_000, rejoin: 6_000 },
  files: rabbitmqFiles,
  unknownSetting: /tried to set ([^\s,]+), but there is no setting with that name/,
  effective: rabbitmqEffective,
  losses: rabbitmqLosses,
  costs: rabbitmqCosts,
  recovery: rabbitmqRecovery,
  timers: rabbitmqTimers,
  promise: rabbitmqGuarantees,
  cpu: { underLoadPercent: 56 },
  plainStart: {
    what: 'three RabbitMQ nodes',
    // The operator's files list the peers. Nodes that start later join the first one.
    way: 'empty nodes find each other by classic_config',
    topology: () =>
      withServices(
        rabbitmq({ overlays: [fixtureFolder('variants/rabbitmq-from-scratch')] }),
        (service) =>
          withEnvironment(service, {
            RABBITMQ_MNESIA_BASE: '/var/lib/rabbitmq/mnesia/from-scratch',
          }),
      ),
    prepared: 'in the image',
    limitMs: 10_000,
  },
};
