import { fails, passes, test } from '../support/scenario-test.ts';
import {
  edgeBlackStart,
  edgeChecked,
  edgeKill,
  edgeLosses,
  edgeNone,
  edgeSplitBrain,
  edgeTcp,
  edgeUnchecked,
} from './basic.ts';

test(
  'after each stop, hang or power cut, exactly one machine owns the virtual IP in time',
  passes(edgeLosses),
);

test(
  'the virtual IP stays if the backups still hear the master, and the load balancer recovers from power cuts',
  passes(edgeBlackStart),
);

test('layer 4 recovers as quickly, and preemption never causes split brain', passes(edgeTcp));

test(
  'a VRRP partition causes split brain, and clients are served in time',
  fails(edgeSplitBrain, ['two-primaries']),
);

test(
  'a killed or hung keepalived leaves its virtual IP configured, which causes split brain',
  fails(edgeKill, ['two-primaries']),
);

test(
  'without health checks, requests fail for as long as a backend is down',
  fails(edgeUnchecked, ['rto.all', 'unavailability']),
);

test(
  'with health checks, requests fail only until the backend is marked down',
  passes(edgeChecked),
);

test('without a fault, there is no downtime and no request is misrouted', passes(edgeNone));
