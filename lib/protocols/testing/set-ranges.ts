import { expect } from 'vitest';
import type { Client } from '../../model/scenario/system.ts';

/** Checks that a client of a set returns the elements of the ranges that it is asked for, and no others. */
export async function expectRangesRead(client: Client | undefined): Promise<void> {
  for (const value of [95_000, 94_999, 100_000, 99_999, 105_000, 115_000, 110_000])
    expect(await client?.invoke({ f: 'add', value })).toMatchObject({ type: 'ok' });
  const ranges = [
    [95_000, 105_000],
    [110_000, 115_000],
    [200_000, 205_000],
  ];
  const read = await client?.invoke({ f: 'read', value: ranges });
  expect(read).toMatchObject({ type: 'ok' });
  expect(Float64Array.from([read?.value].flat(), Number).sort()).toEqual(
    Float64Array.of(95_000, 99_999, 100_000, 110_000),
  );
}
