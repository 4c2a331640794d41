import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';
import { untestedCacheSettings } from './client-cache.ts';

/** Waiting up to an hour hardly increases the risk of losing a second disk. */
const LONG_S = 3_600;

/** docs.ceph.com/en/pacific/rados/configuration, and OSDMonitor::tick (src/mon/OSDMonitor.cc). */
const untestedDiskSettings = whyUntestable([
  {
    names: /^mon_osd_down_out_interval$/,
    isRisky: (after) => after === 0,
    why: 'no run loses a disk permanently; with 0 an OSD is never marked out, and its data has one copy less until an operator does so',
  },
  {
    names: /^mon_osd_down_out_interval$/,
    isRisky: (after, before) => isLess(after, before) || after > LONG_S,
    why: 'no run keeps a disk down for this long, and only then is its data re-replicated',
  },
  {
    names:
      /^(osd_max_backfills|osd_backfill_\w+|mon_osd_min_in_ratio|mon_osd_down_out_subtree_limit)$/,
    why: 'no run backfills a whole disk',
  },
  {
    names: /^(mon_osd_(nearfull|backfillfull|full)|osd_failsafe_full)_ratio$/,
    why: 'no run fills a disk',
  },
  // The scrub schedule and speed do not decide whether scrubbing happens.
  {
    names: /^osd_(deep_)?scrub_(?!(begin|end)_|sleep|stride|chunk_|priority)\w+$/,
    why: 'no disk in a run returns corrupt data',
  },
]);

export const untestedCephSettings: typeof untestedDiskSettings = (...setting) =>
  untestedCacheSettings(...setting) ?? untestedDiskSettings(...setting);
