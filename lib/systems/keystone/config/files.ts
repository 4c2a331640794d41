import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';
import { volatileFolderCaveats } from '../../../configuration/text/volatile-folders.ts';
import { type FileKind, hostSpecificNames, type Risks } from '../../../core/product/file-kind.ts';
import { addressOf, type ConfiguredListener } from '../../../core/product/listener.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { keystoneNames } from './known-names.ts';
import { readOsloFiles } from './parse-oslo.ts';
import { readUwsgi } from './parse-uwsgi.ts';
import { keepParameters } from './translate.ts';
import { keystoneChecker, uwsgiChecker } from './validate.ts';
import { keystoneValues } from './value-kinds.ts';
import { inlineCommentWarnings, misreadConnection, misspeltSections } from './warnings.ts';

/** Cache backends in process memory or in a local file. */
const UNSHARED = /\.(memory|memory_pickle|dict|dbm)$/;

/**
 * An unshared cache keeps tokens that other nodes have revoked. No run tests this, because no run
 * revokes a token.
 */
const keystoneRisks: Risks = (settings) => {
  const backend =
    settings.findLast(({ section, name }) => section === 'cache' && name === 'backend')?.value ??
    '';
  const servers = lastOf(settings, 'memcache_servers')?.value ?? 'localhost';
  return {
    'a cache that other nodes do not share': UNSHARED.test(backend),
    'its only cache is on its own node':
      /memcache|pylibmc/.test(backend) && /^(inet:)?(localhost|127\.[\d.]+)(:\d+)?$/.test(servers),
  };
};

/**
 * Settings whose effect no run tests. Sources: Keystone's option help (keystone/conf) and
 * rotate_keys (keystone/common/fernet_utils.py).
 */
const untestedKeystoneSettings = whyUntestable([
  {
    names: /^max_active_keys$/,
    isRisky: isLess,
    why: 'a run does not rotate keys: a token becomes invalid after as many rotations as there are keys, so with 1 key after the next rotation',
  },
  {
    names: /^allow_expired_window$/,
    isRisky: isLess,
    why: 'no operation in a run outlives its token: services accept an expired token for this long',
  },
  // Rules for new passwords do not lock any user out.
  {
    names: /^(?!password_regex|unique_last_password_count|minimum_password_age)/,
    sections: /^security_compliance$/,
    why: 'no user in a run has a wrong or expired password',
  },
  {
    names: /./,
    sections: /^(ldap|federation|saml|mapped|openid|oauth1|oauth2)$/,
    why: 'all users in a run are local Keystone users',
  },
  {
    names: /^domain_(specific_drivers_enabled|config_dir|configurations_from_database)$/,
    why: 'all users in a run are in one domain',
  },
]);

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

/** The listeners of uWSGI. It listens only on these sockets. */
const uwsgiListeners = (settings: readonly ParsedSetting[]): readonly ConfiguredListener[] => [
  {
    at: settings
      .filter(({ name }) =>
        /^(http|https|http-socket|https-socket|socket|uwsgi-socket)$/.test(name),
      )
      .map((setting) => addressOf(setting, setting.value.split(',')[0] ?? '')),
  },
];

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
