import { expect, test } from 'vitest';
import { products } from '../systems/index.ts';
import { compose, RESERVED_NAMES } from './topology.ts';

test('no system of a project can take the name of a built-in product', () => {
  expect(RESERVED_NAMES).toEqual(
    expect.arrayContaining(
      products
        .filter(({ definedAt, yieldsName }) => !definedAt && !yieldsName)
        .map(({ name }) => name),
    ),
  );
  expect(() =>
    compose({ files: ['compose.yaml'], systems: { redis: { protocol: 'redis', nodes: ['a'] } } }),
  ).toThrow("found 'redis', which is a built-in system");
});
