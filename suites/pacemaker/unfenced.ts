import { at, chaos, pacemaker, partition, pause, seconds, twoPrimaries } from '../../lib/index.ts';
import { active, rows, soundDisk, timing, variants } from '../support/pacemaker.ts';

export const pacemakerMountedTwice = chaos('pacemaker-mounted-twice', {
  ...rows,
  title: 'Two nodes with a shared disk and no fencing are partitioned for 14 s',
  topology: pacemaker({ service: 'database', ...variants('unfenced') }),
  schedule: [at(0, partition({ lasts: seconds(14) }), active)],
  expect: soundDisk,
  timing: { ...timing, recoverWithinMs: seconds(20) },
});

export const pacemakerThaws = chaos('pacemaker-thaws', {
  ...pacemakerMountedTwice,
  title: 'The active node of two with a shared disk and no fencing is paused for 14 s',
  schedule: [at(0, pause({ lasts: seconds(14) }), active)],
  // Whether the disk is damaged depends on what the node writes before it is stopped. The report
  // shows it.
  expect: [twoPrimaries.never],
});
