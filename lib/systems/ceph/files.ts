import { type FileKind, ownedNames } from '../../core/file-kind.ts';
import { lastOf } from '../../core/found-setting.ts';
import { inMemoryOnly } from '../../core/in-memory-only.ts';
import { beyondCephRuns } from './beyond-runs.ts';
import { cephChecker } from './checker.ts';
import { cephDoors } from './doors.ts';
import { cephNames } from './known-names.ts';
import { withLeastCopies } from './pool-sizes.ts';
import { readCephConf } from './read-conf.ts';
import { translateConf } from './translate-conf.ts';
import { unreadSections } from './unread-sections.ts';
import { cephValues } from './value-kinds.ts';

const ofSite = ownedNames(
  ...['fsid', 'mon_host', 'mon_initial_members', 'keyring', 'log_file', 'admin_socket', 'pid_file'],
  ...['(?:mon|osd|mds|mgr)_data', 'mon_addr', 'host', '(?:osd_)?crush_location'],
  '(?:public|cluster)_(?:addr|network|bind_addr)',
  'ms_bind_(?:port_(?:min|max)|msgr1|msgr2)',
);

const ceph: FileKind = {
  program: 'ceph',
  checker: cephChecker,
  harmless: ['log_file', 'pid_file'],
  read: (texts) => withLeastCopies(readCephConf(texts)),
  values: cephValues,
  names: cephNames,
  caveats: (settings) => [
    ...unreadSections(settings),
    ...inMemoryOnly('ceph', lastOf(settings, 'mon_data')),
  ],
  doors: cephDoors,
  inFolder: /^ceph\.conf$/,
  alone: /^ceph\.conf$/,
  whenApart: ({ name }) =>
    name === 'fsid' ? 'a daemon cannot join a cluster with a different fsid' : undefined,
  telltale: /^\s*(osd|mon|mgr|rbd|ms)[_ -]\w[\w -]*=/m,
  settingsAreLines: true,
  settingsAreAll: true,
  translate: translateConf,
  beyondRuns: beyondCephRuns,
  // Ceph exits with "error reading config file. parse error", and aborts on a byte order mark
  // (16.2.15, `ceph-conf`).
  endsAtBadLine: true,
  // It also exits if the last line has no newline, unless that line is a comment (16.2.15,
  // `ceph-mon --show-config-value`).
  endsAtUnended: /^(?!\s*[#;])/,
  owned: ofSite,
};

export const cephFiles: readonly FileKind[] = [ceph];
