import { type FileKind, hostSpecificNames } from '../../../core/product/file-kind.ts';
import { lastOf } from '../../../core/product/parsed-setting.ts';
import { memcachedNames } from './known-names.ts';
import { memcachedListeners } from './listeners.ts';
import { readMemcachedFiles } from './parse.ts';
import { translateOptions } from './translate.ts';
import { untestedMemcachedSettings } from './untested-settings.ts';
import { memcachedChecker } from './validate.ts';
import { memcachedValues } from './value-kinds.ts';
import { ignoredLines } from './warnings/ignored-lines.ts';
import { itemSizeCaveats } from './warnings/item-size.ts';
import { newAuthWarnings } from './warnings/new-auth.ts';
import { strayValueWarnings } from './warnings/stray-values.ts';

const byName = hostSpecificNames(
  ...['-l', '-p', '-U', '-s', '-a', '-u', '-d', '-P', 'logfile', '-v'],
  // The clients of a run connect from another machine, without a password or TLS.
  ...['-S', '-Y', '-Z'],
);

/** Certificates are options of -o. */
const hostSpecific: FileKind['owned'] = (setting) => {
  const [, name, value = ''] = /^(ssl_\w+)(?:=(.*))?$/.exec(setting.value) ?? [];
  return setting.name === '-o' && name !== undefined
    ? { key: `-o ${name}`, value }
    : byName(setting);
};

const memcached: FileKind = {
  program: 'memcached',
  checker: memcachedChecker,
  harmless: ['logfile', '-P'],
  read: readMemcachedFiles,
  values: memcachedValues,
  untestable: untestedMemcachedSettings,
  names: memcachedNames,
  caveats: (settings, texts, { before }) => [
    ...newAuthWarnings(settings, before),
    ...itemSizeCaveats(settings),
    ...ignoredLines(settings),
    ...strayValueWarnings(settings, texts),
  ],
  // An option without a value is stored with its own letter as the value.
  inWords: ({ name, value }) => (name === `-${value}` ? 'on' : undefined),
  listeners: memcachedListeners,
  port: (settings) => lastOf(settings, '-p')?.value ?? '11211',
  inFolder: /^memcached(-[^/]+)?\.conf$/,
  alone: /^memcached(-[^/]+)?\.conf$/,
  // Red Hat's file, which its unit turns into a command line.
  deployed: (path) => (/^(sysconfig\/)?memcached$/.test(path) ? 'memcached.conf' : undefined),
  signature: /^(-[a-zA-Z]\b|(CACHESIZE|MAXCONN)\s*=)/m,
  settingsAreLines: true,
  settingsAreComplete: true,
  translate: (text, own) => translateOptions(text, own, hostSpecific),
  owned: hostSpecific,
};

export const memcachedFiles: readonly FileKind[] = [memcached];
