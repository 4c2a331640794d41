import { join } from 'node:path';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { runInMemory } from '../../platforms/simulated/run-in-memory.ts';
import { packageFolder } from '../package-folder.ts';
import { headerSchema } from './format/header.ts';
import { eventSchema, lineSchema } from './history.ts';

test('docs/history.schema.json is the schema that histories are read with', async () => {
  const schema = `${JSON.stringify(z.toJSONSchema(lineSchema), null, 2)}\n`;
  await expect(schema).toMatchFileSnapshot(join(packageFolder, 'docs', 'history.schema.json'));
});

test('every line that a run records fits the schema', async () => {
  const { history } = await runInMemory();
  expect(headerSchema.parse(history.header)).toEqual(history.header);
  for (const event of history.events) expect(eventSchema.parse(event)).toEqual(event);
});
