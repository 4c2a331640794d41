import type { Definition } from '../plan.ts';

/** The entries of `build.ssh`, by service. */
export type SshKeys = ReadonlyMap<string, readonly string[]>;

/** Corrects the values that Compose prints as JSON in a form that it does not read. */
export const repaired = (document: Definition, keys: SshKeys): Definition => ({
  ...document,
  // The labels of `label_file` are already in `labels`. Only some versions still print the key.
  services: mapValues(document['services'], (service, name) => {
    const { label_file: _, ...settings }: Definition = Object(service);
    const ssh = keys.get(name);
    return mapValues(
      ssh === undefined ? settings : { ...settings, build: { ...Object(settings['build']), ssh } },
      repairedSetting,
    );
  }),
});

function repairedSetting(value: unknown, key: string): unknown {
  switch (key) {
    case 'build':
      return mapValues(value, repairedSetting);
    // A limit of 0 is left out.
    case 'ulimits':
      return mapValues(value, (limit) =>
        typeof limit === 'object' ? { soft: 0, hard: 0, ...limit } : limit,
      );
    // Compose 2 prints these as text, and reads a negative one only as a number.
    case 'mem_limit':
    case 'mem_swappiness':
    case 'memswap_limit':
      return Number(value) < 0 ? Number(value) : value;
    // The keys of a device are capitalised.
    case 'blkio_config':
      return mapValues(value, (one) => (Array.isArray(one) ? one.map(withLowerCaseKeys) : one));
    default:
      return value;
  }
}

const mapValues = (map: unknown, change: (value: unknown, key: string) => unknown): Definition =>
  Object.fromEntries(Object.entries(map ?? {}).map(([key, value]) => [key, change(value, key)]));

const withLowerCaseKeys = (map: Definition): Definition =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key.toLowerCase(), value]));
