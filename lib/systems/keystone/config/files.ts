import { volatileFolderCaveats } from '../../../configuration/text/volatile-folders.ts';
import { type FileKind, hostSpecificNames } from '../../../core/product/file-kind.ts';
import { keystoneNames } from './known-names.ts';
import { uwsgiListeners } from './listeners.ts';
import { readOsloFiles } from './parse-oslo.ts';
import { readUwsgi } from './parse-uwsgi.ts';
import { keystoneRisks } from './risks.ts';
import { keepParameters } from './translate.ts';
import { untestedKeystoneSettings } from './untested-settings.ts';
import { keystoneChecker, uwsgiChecker } from './validate.ts';
import { keystoneValues } from './value-kinds.ts';
import { misreadConnection } from './warnings/connection-url.ts';
import { inlineCommentWarnings } from './warnings/inline-comments.ts';
import { misspeltSections } from './warnings/misspelt-sections.ts';

const keystone: FileKind = {
  program: 'keystone',
  checker: keystoneChecker,
  harmless: ['log_file', 'log_dir'],
  read: readOsloFiles,
  values: keystoneValues,
  untestable: untestedKeystoneSettings,
  names: keystoneNames,
  risks: keystoneRisks,
  caveats: (settings) => [
    ...misspeltSections(settings),
    ...inlineCommentWarnings(settings),
    ...misreadConnection(settings),
    ...settings.flatMap((one) =>
      one.name === 'key_repository' ? volatileFolderCaveats('keystone', one) : [],
    ),
  ],
  // oslo.config exits with ConfigFileParseError (cfg.py).
  failsOnBadLine: true,
  inFolder: /^keystone\.conf(\.d\/[^/]+\.conf)?$/,
  alone: /^keystone\.conf(\.d\/[^/]+\.conf)?$/,
  signature: /^\s*\[(DEFAULT|database|cache|token|identity|oslo_\w+)\]/m,
  isWhole: (name) => name === 'keystone.conf',
  continues: /^[ \t]+\S/,
  translate: keepParameters,
  settingsAreLines: true,
  settingsAreComplete: true,
  owned: (setting) =>
    // A run has no consumer for notifications, and cannot reach your deployment's broker.
    setting.section === 'oslo_messaging_notifications'
      ? { key: setting.name, value: setting.value }
      : hostSpecific(setting),
};

const hostSpecific = hostSpecificNames(
  ...['connection', 'slave_connection', 'memcache_servers', 'key_repository', 'transport_url'],
  ...[
    'public_endpoint',
    'admin_endpoint',
    'log_file',
    'log_dir',
    'log_config_append',
    'use_syslog',
    'use_journal',
  ],
);

const uwsgi: FileKind = {
  program: 'uwsgi.ini',
  checker: uwsgiChecker,
  read: (texts) => readUwsgi(texts),
  listeners: uwsgiListeners,
  inFolder: /^uwsgi\.ini$/,
  alone: /^uwsgi\.ini$/,
  signature: /^\s*\[uwsgi\]/m,
  settingsAreLines: true,
  owned: hostSpecificNames(
    'http-socket',
    'http',
    'socket',
    'uid',
    'gid',
    'chdir',
    'logto',
    'logto2',
  ),
};

export const keystoneFiles: readonly FileKind[] = [keystone, uwsgi];
