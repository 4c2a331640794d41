import type { Measure } from '../verdict/measure.ts';
import { deaf } from './availability/deaf.ts';
import { deliveryDelay } from './availability/delivery-delay.ts';
import { nodesDown } from './availability/nodes-down.ts';
import { refusedTokens } from './availability/refused-tokens.ts';
import {
  cacheMisses,
  failedRequests,
  misrouted,
  refusedConnections,
} from './availability/request-errors.ts';
import {
  latencyAfter,
  latencyBefore,
  latencyDuring,
  operatorLateness,
  unavailability,
} from './availability/service-levels.ts';
import { unhealthy } from './availability/unhealthy.ts';
import { bankErrors } from './consistency/bank-errors.ts';
import { linearizability } from './consistency/linearizability.ts';
import { flicker, outOfOrder, staleReads } from './consistency/ordering.ts';
import { transactionAnomalies } from './consistency/transaction-anomalies.ts';
import { asyncFallback } from './durability/async-fallback.ts';
import {
  corruptObjects,
  divergence,
  duplicates,
  lostWrites,
  phantoms,
  unheardAnswers,
  vanishedMessages,
} from './durability/data-integrity.ts';
import { lostOldData } from './durability/lost-old-data.ts';
import { rpo } from './durability/rpo.ts';
import { downtime } from './recovery/downtime.ts';
import { failedSteps } from './recovery/failed-steps.ts';
import { longestOutage } from './recovery/longest-outage.ts';
import { missedLoad } from './recovery/missed-load.ts';
import { outages } from './recovery/outages.ts';
import { rtoAll, rtoAny, rtoServers } from './recovery/rto.ts';
import { rtoPerformance } from './recovery/rto-performance.ts';
import { rejoin, rtoRedundancy } from './recovery/rto-redundancy.ts';
import { damagedDisks } from './split-brain/damaged-disks.ts';
import { fenced, fencedPerFault } from './split-brain/fenced.ts';
import { lostDisks, twoCopies } from './split-brain/guests.ts';
import { twoPrimaries } from './split-brain/two-primaries.ts';

/** Every measure, in the order in which a report shows them. */
export const measures: readonly Measure[] = [
  rtoAny,
  rtoAll,
  rtoServers,
  rtoPerformance,
  rtoRedundancy,
  rejoin,
  nodesDown,
  unhealthy,
  failedSteps,
  missedLoad,
  lostWrites,
  rpo,
  lostOldData,
  asyncFallback,
  phantoms,
  divergence,
  vanishedMessages,
  unheardAnswers,
  duplicates,
  flicker,
  staleReads,
  outOfOrder,
  corruptObjects,
  misrouted,
  linearizability,
  transactionAnomalies,
  bankErrors,
  twoPrimaries,
  fenced,
  fencedPerFault,
  damagedDisks,
  twoCopies,
  lostDisks,
  refusedTokens,
  deaf,
  longestOutage,
  downtime,
  outages,
  unavailability,
  deliveryDelay,
  failedRequests,
  refusedConnections,
  cacheMisses,
  latencyBefore,
  latencyDuring,
  latencyAfter,
  operatorLateness,
];
