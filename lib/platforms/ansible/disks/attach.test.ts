import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { snapshotAll } from './attach.ts';

test('all disks lose power at the same moment: their machine is frozen during the snapshots', async () => {
  const order: string[] = [];
  const act = async (what: string): Promise<undefined> => {
    order.push(`begin ${what}`);
    await setImmediate();
    order.push(`end ${what}`);
  };
  const root = { snapshot: () => act('snapshot') };
  const disks = [{ device: '/dev/sdb', stored: root }];
  await snapshotAll({ root, disks, freeze: (state) => act(`freeze-guest ${state}`) }, undefined);
  expect(order).toEqual([
    ...['begin freeze-guest 1', 'end freeze-guest 1'],
    ...['begin snapshot', 'begin snapshot', 'end snapshot', 'end snapshot'],
    ...['begin freeze-guest 0', 'end freeze-guest 0'],
  ]);
});
