import { expect, test } from 'vitest';
import { ownerStateOfLoops } from './loop-devices.ts';

test.each([
  [
    'with files in a disk store, belong to another daemon',
    ['/rack-memory/blackstart-a~rack', '/rack/blackstart-a~1'],
    'elsewhere',
  ],
  [
    'with a disk store that is gone, are abandoned',
    ['/blackstart-a~rack (deleted)', '/blackstart-a~1'],
    'dead',
  ],
])('loop devices of a run that Docker does not know, %s', (_, files, owner) => {
  expect(ownerStateOfLoops(files.map((file) => ({ file })))).toBe(owner);
});
