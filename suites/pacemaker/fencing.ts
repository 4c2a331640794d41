import {
  all,
  at,
  chaos,
  fenced,
  nothingLost,
  pacemaker,
  partition,
  rto,
  seconds,
  twoPrimaries,
} from '../../lib/index.ts';
import { active, rows, soundDisk, takeoverMs, variants } from '../support/pacemaker.ts';

export const pacemakerFenceRace = chaos('pacemaker-fence-race', {
  ...rows,
  title: 'Two nodes without a fencing delay are partitioned for 8 s',
  topology: pacemaker({ service: 'database', switchTakes: seconds(4), ...variants('no-delay') }),
  schedule: [at(0, partition({ lasts: seconds(8) }), active)],
  expect: [fenced.atMost(1), twoPrimaries.never, nothingLost],
});

const database = { service: 'database', ...variants('no-delay') } as const;

export const pacemakerNoSwitch = chaos('pacemaker-no-switch', {
  ...rows,
  title: 'The active node is isolated, and the other node cannot reach the power switch',
  topology: pacemaker(database),
  schedule: [
    at(
      0,
      partition({
        lasts: takeoverMs(database) + seconds(6),
        shape: 'custom',
        cuts: 'node-1 <> node-2; node-1 <> clients; node-1 <> switch; node-2 <> switch',
      }),
      all(),
    ),
  ],
  expect: [rto.all.atMost(takeoverMs(database)), ...soundDisk],
});
