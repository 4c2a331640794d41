import { expect, test } from 'vitest';
import { fileKinds } from '../file-kinds.ts';
import type { LayerFile } from '../read/layer.ts';
import { overlay, type Stack } from './overlay.ts';
import { inReadingOrder } from './reading-order.ts';

const kind = fileKinds().find(({ system }) => system === 'galera');
if (kind === undefined) throw new RangeError('galera has files');

const file = (name: string, text: string): LayerFile => ({
  system: 'galera',
  name,
  text,
  kind,
  path: `/x/${name}`,
});
const own: Stack = { files: new Map([['galera/galera.cnf', 'own']]), places: new Map() };

/** The files in the order in which the product reads them, without empty ones. */
const inOrder = ({ files }: Stack) =>
  [...files]
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([, text]) => (text === '' ? [] : [text]));

const put = (
  below: Stack,
  files: readonly LayerFile[],
  completeConfigs: readonly LayerFile[] = [],
) => overlay({ files, completeConfigs, order: inReadingOrder(files, filesAt(below)) }, below);

/** The user's files that were applied before. */
const filesAt = ({ places }: Stack) => [...places.keys()].map((path) => file(path.slice(7), ''));

test('the user’s files are read after the scenario’s own, and keep their order', () => {
  const files = [file('50-server.cnf', 'a'), file('server.cnf', 'b'), file('galera.cnf', 'c')];
  expect(inOrder(put(own, files))).toEqual(['a', 'c', 'b']);
});

test('a candidate’s new files are read after all baseline files, and the others keep their position', () => {
  const baseline = put(own, [file('50-server.cnf', 'a'), file('60-more.cnf', 'b')]);
  expect(inOrder(put(baseline, [file('50-server.cnf', 'A')]))).toEqual(['own', 'A', 'b']);
  expect(inOrder(put(baseline, [file('10-late.cnf', 'c')]))).toEqual(['own', 'a', 'b', 'c']);
  expect(inOrder(put(baseline, [file('zz-late.cnf', 'c')]))).toEqual(['own', 'a', 'b', 'c']);
});

test('names that are already in order do not change', () => {
  expect([...put(own, [file('my.cnf', 'a')]).files.keys()]).toEqual([
    'galera/galera.cnf',
    'galera/my.cnf',
  ]);
});

test('a complete configuration replaces the other main files', () => {
  const main = 'wsrep_provider = x';
  const scenario: Stack = {
    files: new Map([
      ['galera/galera.cnf', main],
      ['galera/zz-hardened.cnf', 'profile'],
      ['galera/zz-variant.cnf', 'variant'],
    ]),
    places: new Map(),
  };
  const completeConfigs = [file('my.cnf', main)];
  const { files } = put(scenario, [file('my.cnf', 'theirs')], completeConfigs);
  expect([files.get('galera/galera.cnf'), files.get('galera/zz-hardened.cnf')]).toEqual(['', '']);
  expect(files.get('galera/zz-variant.cnf')).toBe('variant');
});
