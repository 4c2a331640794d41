import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';
import { type FileKind, hostSpecificNames } from '../../../core/product/file-kind.ts';
import type { KnownNames } from '../../../core/product/known-names.ts';
import { addressOf, type ConfiguredListener } from '../../../core/product/listener.ts';
import { lastOf, type ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { LONG, readMemcachedFiles } from './parse.ts';
import { translateOptions } from './translate.ts';
import { memcachedChecker } from './validate.ts';
import { memcachedValues } from './value-kinds.ts';
import { ignoredLines, itemSizeCaveats, newAuthWarnings, strayValueWarnings } from './warnings.ts';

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

/** Settings whose effect no run tests. Source: `memcached -h`. */
const untestedMemcachedSettings = whyUntestable([
  {
    names: /^-M$/,
    why: 'no run fills the cache: with -M a full cache rejects new items, without it the least recently used are evicted',
  },
  {
    names: /^-m$/,
    isRisky: isLess,
    why: 'no run fills the cache: a smaller one evicts entries sooner',
  },
]);

/** `memcached -h` of 1.6. */
const LETTERS = /^-[aAbBcCdDefFhiIklLmMnNoPprRsStuUvVWXYZ]$/;

/**
 * memcached exits with "Illegal argument" for an unknown option. Lines that do not start with -
 * never reach it (systemd-memcached-wrapper).
 */
export const memcachedNames: KnownNames = {
  has: ({ name }) => LETTERS.test(name) || !name.startsWith('-'),
  more: Object.keys(LONG).map((name) => `--${name}`),
  otherwise: 'refused',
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
  port: (settings) => lastOf(settings, '-p')?.value ?? PORT,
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

const PORT = '11211';

/**
 * The listeners of memcached. -s disables TCP. -l may be repeated, or list several addresses (main
 * in memcached.c).
 */
function memcachedListeners(settings: readonly ParsedSetting[]): readonly ConfiguredListener[] {
  const socket = lastOf(settings, '-s');
  if (socket !== undefined) return [{ at: [addressOf(socket, socket.value)] }];
  const port = lastOf(settings, '-p')?.value ?? PORT;
  return [
    {
      at: settings
        .filter(({ name }) => name === '-l')
        .flatMap((setting) =>
          setting.value.split(',').map((one) => addressOf(setting, one.trim(), port)),
        ),
    },
  ];
}
