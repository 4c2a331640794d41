import { expect, test } from 'vitest';
import { assertSkewable } from './clock-skew.ts';

const processOf = (name: string, kib: number, maps: string) => ({
  status: `Name:\t${name}\nVmRSS:\t${kib} kB\n`,
  maps,
});

const LOADED = '7f00-7f01 r-xp /skew/wrong-clock.so';

test('a static server is refused, although its shell has the library', () => {
  const processes = [processOf('sh', 900, LOADED), processOf('etcd', 30_000, '/etcd')];
  expect(() => assertSkewable('a/etcd', processes)).toThrow(
    /a\/etcd .* found etcd, which does not/,
  );
});

test('a static init, or a process that has just exited, does not count', () => {
  const others = [processOf('docker-init', 600, '/init'), processOf('probe', 90_000, '')];
  expect(() => assertSkewable('a/db', [...others, processOf('db', 400, LOADED)])).not.toThrow();
});

test('a Go program is refused although it has loaded the library, and a C program is not', () => {
  const catching = (signals: string) => [
    { status: `Name:\tserver\nSigCgt:\t${signals}\n`, maps: LOADED },
  ];
  // The masks of containerd and of HAProxy.
  expect(() => assertSkewable('a/db', catching('fffffffd7fc1feff'))).toThrow('does not use it');
  expect(() => assertSkewable('a/db', catching('0000000100716a03'))).not.toThrow();
});
