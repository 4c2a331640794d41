import { volatileFolderCaveats } from '../../../configuration/text/volatile-folders.ts';
import { type FileKind, hostSpecificNames } from '../../../core/product/file-kind.ts';
import { lastOf } from '../../../core/product/parsed-setting.ts';
import { cephNames } from './known-names.ts';
import { cephListeners } from './listeners.ts';
import { readCephConf } from './parse.ts';
import { withEffectiveMinSize } from './pool-sizes.ts';
import { translateConf } from './translate.ts';
import { untestedCephSettings } from './untested-settings.ts';
import { cephValues } from './valid-values.ts';
import { cephChecker } from './validate.ts';
import { unreadSections } from './warnings.ts';

const hostSpecific = hostSpecificNames(
  ...['fsid', 'mon_host', 'mon_initial_members', 'keyring', 'log_file', 'admin_socket', 'pid_file'],
  ...['(?:mon|osd|mds|mgr)_data', 'mon_addr', 'host', '(?:osd_)?crush_location'],
  '(?:public|cluster)_(?:addr|network|bind_addr)',
  'ms_bind_(?:port_(?:min|max)|msgr1|msgr2)',
);

const ceph: FileKind = {
  program: 'ceph',
  checker: cephChecker,
  harmless: ['log_file', 'pid_file'],
  read: (texts) => withEffectiveMinSize(readCephConf(texts)),
  values: cephValues,
  names: cephNames,
  caveats: (settings) => [
    ...unreadSections(settings),
    ...volatileFolderCaveats('ceph', lastOf(settings, 'mon_data')),
  ],
  listeners: cephListeners,
  inFolder: /^ceph\.conf$/,
  alone: /^ceph\.conf$/,
  whenNodesDiffer: ({ name }) =>
    name === 'fsid' ? 'a daemon cannot join a cluster with a different fsid' : undefined,
  signature: /^\s*(osd|mon|mgr|rbd|ms)[_ -]\w[\w -]*=/m,
  settingsAreLines: true,
  settingsAreComplete: true,
  translate: translateConf,
  untestable: untestedCephSettings,
  // Ceph exits with "error reading config file. parse error", and aborts on a byte order mark
  // (16.2.15, `ceph-conf`).
  failsOnBadLine: true,
  // It also exits if the last line has no newline, unless that line is a comment (16.2.15,
  // `ceph-mon --show-config-value`).
  failsWithoutFinalNewline: /^(?!\s*[#;])/,
  owned: hostSpecific,
};

export const cephFiles: readonly FileKind[] = [ceph];
