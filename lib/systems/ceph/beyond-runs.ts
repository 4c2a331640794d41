import { isLess, whyBeyondRuns } from '../../core/beyond-runs.ts';
import { ofClientsDeath } from './client-cache.ts';

/** An hour more or less hardly makes the loss of a second disk likelier. */
const LONG_S = 3_600;

/** docs.ceph.com/en/pacific/rados/configuration, and OSDMonitor::tick (src/mon/OSDMonitor.cc). */
const ofDisks = whyBeyondRuns([
  {
    ...{ names: /^mon_osd_down_out_interval$/, isRisky: (after) => after === 0 },
    why: 'no disk of a run is lost for good: 0 is never, and what was on it has a copy less until somebody marks it out',
  },
  {
    names: /^mon_osd_down_out_interval$/,
    isRisky: (after, before) => isLess(after, before) || after > LONG_S,
    why: 'no disk of a run is away for so long: only then what was on it is copied anew',
  },
  {
    names:
      /^(osd_max_backfills|osd_backfill_\w+|mon_osd_min_in_ratio|mon_osd_down_out_subtree_limit)$/,
    why: 'no run copies a whole disk anew',
  },
  {
    names: /^(mon_osd_(nearfull|backfillfull|full)|osd_failsafe_full)_ratio$/,
    why: 'no run fills a disk',
  },
  // At what hours and how fast it is done does not decide whether it is.
  {
    names: /^osd_(deep_)?scrub_(?!(begin|end)_|sleep|stride|chunk_|priority)\w+$/,
    why: 'no disk of a run returns what was not written',
  },
]);

export const beyondCephRuns: typeof ofDisks = (...setting) =>
  ofClientsDeath(...setting) ?? ofDisks(...setting);
