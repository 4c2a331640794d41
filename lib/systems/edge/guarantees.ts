import { all, majority } from '../../core/model/target.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import { seconds } from '../../core/text/duration.ts';
import { noMisrouted, twoPrimaries } from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  group,
  inTurn,
  killing,
  only,
  pausing,
  restarting,
  stopping,
  withRole,
} from '../../scenario/faults/moves.ts';
import { requests } from '../../scenario/workloads/requests.ts';
import { edge } from './topology.ts';

/** The guarantees that the suites have confirmed, and no others. */
export const edgePromise: ProductPromise = {
  usual: () => ({ topology: edge({ preempt: false }), workloads: [requests()] }),
  moves: [
    stopping(withRole('primary'), between(2, 6)),
    cuttingPower(withRole('primary'), between(4, 10)),
    cuttingPower(withRole('replica'), between(4, 10)),
    killing(only('haproxy'), between(2, 6)),
    pausing(only('haproxy'), between(2, 6)),
    killing(only('nginx'), between(2, 6)),
    cuttingPower(group(majority()), between(2, 6)),
    cuttingPower(group(all()), between(2, 6)),
    restarting(inTurn()),
  ],
  expect: [noMisrouted, twoPrimaries.never],
  timing: { steadyMs: seconds(1.5), stabilityMs: seconds(2) },
  atOnce: () => 1,
  without: [
    'partitions: VRRP has no quorum, so each side elects a master',
    'kills and pauses of keepalived: the virtual IP stays in place, and the next machine takes it as well',
  ],
};
