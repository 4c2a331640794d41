import {
  all,
  at,
  chaos,
  cpuStarve,
  crash,
  fenced,
  ofFault,
  pacemaker,
  partition,
  powerCycle,
  predictPacemakerLoss,
  restart,
  rto,
  seconds,
  twoPrimaries,
} from '../../lib/index.ts';
import { active, noReturn, pages, takeoverMs, variants } from '../support/pacemaker.ts';

const inTime = rto.all.atMost(takeoverMs());
const restartMs = predictPacemakerLoss('program').maxMs;
const cut = (lasts: number) => [at(0, partition({ lasts }), active)];

export const pacemakerPower = chaos('pacemaker-power', {
  ...pages,
  title: 'The active node of a two-node cluster loses power until the other one takes over',
  topology: pacemaker(),
  schedule: [at(0, powerCycle({ offFor: takeoverMs() }), active)],
  expect: [inTime, twoPrimaries.never, fenced.atMost(1)],
});

export const pacemakerCut = chaos('pacemaker-cut', {
  ...pages,
  title: 'Two nodes with a fencing delay are partitioned for 9 s',
  topology: pacemaker({ switchTakes: seconds(2) }),
  schedule: cut(seconds(9)),
  expect: [inTime, twoPrimaries.never, fenced.atMost(1)],
});

export const pacemakerCrash = chaos('pacemaker-crash', {
  ...pages,
  title: 'nginx crashes on the active node of a two-node cluster',
  topology: pacemaker(),
  schedule: [at(0, crash({ program: 'nginx' }), active)],
  expect: [rto.all.atMost(restartMs), twoPrimaries.never, fenced.atMost(0)],
});

export const pacemakerUnmonitored = chaos('pacemaker-unmonitored', {
  ...pacemakerCrash,
  title: 'nginx crashes and has no monitor, and its node is restarted 12 s later',
  topology: pacemaker(variants('unmonitored')),
  schedule: [...pacemakerCrash.schedule, at(seconds(12), restart(), active)],
  expect: [ofFault(1, rto.all.atMost(restartMs))],
});

export const pacemakerStrictMonitor = chaos('pacemaker-strict-monitor', {
  ...pages,
  title: 'The active node is starved of CPU for 8 s, and its nginx monitor has a timeout of 1 s',
  topology: pacemaker(variants('strict-monitor')),
  schedule: [at(0, cpuStarve({ lasts: seconds(8), cpus: 0.05 }), active)],
  expect: [rto.all.atMost(0), twoPrimaries.never, fenced.atMost(0)],
});

export const pacemakerCorosyncDies = chaos('pacemaker-corosync-dies', {
  ...pages,
  ...noReturn,
  title: 'Corosync crashes on the active node of a two-node cluster without fencing',
  topology: pacemaker(variants('unfenced')),
  schedule: [at(0, crash({ program: 'corosync', lasts: seconds(6) }), active)],
  expect: [twoPrimaries.never],
});

export const pacemakerFenceLoop = chaos('pacemaker-fence-loop', {
  ...pages,
  title: 'Two nodes without wait_for_all are partitioned for 20 s',
  topology: pacemaker({
    switchTakes: 0,
    rebootTakes: seconds(1),
    ...variants('no-waiting', 'no-delay'),
  }),
  schedule: cut(seconds(20)),
  expect: [fenced.atMost(1), twoPrimaries.never],
});

export const pacemakerOneReturns = chaos('pacemaker-one-returns', {
  ...pages,
  title: 'Two nodes lose power, and one is back 8 s before the other',
  topology: pacemaker(),
  schedule: [at(0, powerCycle({ offFor: seconds(1), backEveryMs: seconds(8) }), all())],
  expect: [twoPrimaries.never, fenced.atMost(0), rto.all.atMost(seconds(25))],
});
