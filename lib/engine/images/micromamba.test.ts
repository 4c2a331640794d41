import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { MAKERS_IMAGE, micromambaImage } from './micromamba.ts';

test('a host without micromamba builds with the image of its makers', async () => {
  expect(await micromambaImage({} as Docker, { PATH: '/nowhere' })).toBe(MAKERS_IMAGE);
});
