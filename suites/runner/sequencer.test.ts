import { expect, test } from 'vitest';
import type { TestSpecification, Vitest } from 'vitest/node';
import { InTurnSequencer } from './sequencer.ts';

test('each file is in one shard, and neighbours are in different ones', async () => {
  const files = ['b 2', 'a 3', 'a 1', 'b 1', 'a 2'].map((key) => {
    const [name, moduleId] = key.split(' ');
    return { project: { name }, moduleId } as TestSpecification;
  });
  const shards = [1, 2, 3].map(async (index) => {
    const sequencer = new InTurnSequencer({ config: { shard: { index, count: 3 } } } as Vitest);
    const own = await sequencer.shard(files);
    return own.map(({ project, moduleId }) => `${project.name} ${moduleId}`);
  });
  expect(await Promise.all(shards)).toEqual([['a 1', 'b 1'], ['a 2', 'b 2'], ['a 3']]);
});
