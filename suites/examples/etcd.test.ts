import { etcdCutOff, etcdKill, etcdNone, etcdPower } from '../../examples/etcd/scenarios.ts';
import { passes, test } from '../support/scenario-test.ts';

test(
  'etcd elects a new leader after a kill, and its registers stay linearizable',
  passes(etcdKill),
);

test('etcd elects a new leader after a power cut, and stays linearizable', passes(etcdPower));

test('etcd elects a new leader after a partition, and stays linearizable', passes(etcdCutOff));

test('without a fault, there is no downtime', passes(etcdNone));
