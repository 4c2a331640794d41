// A program for `npm run test:hosts`. It runs the script of its input in a machine that boots /share/m1.disk.

import { readFileSync } from 'node:fs';
import { silent } from '../../../../../core/async/progress.ts';
import { exec } from '../../../../docker/api/exec.ts';
import { IMAGES_FOLDER } from '../../../../docker/images/built-in.ts';
import { setUp } from '../../../../docker/setup/set-up.ts';
import { ENTER } from '../../guest.ts';
import { literalGuests } from '../literal-guests.ts';

const ready = await setUp({
  images: ['machine'],
  folder: IMAGES_FOLDER,
  env: process.env,
  progress: silent,
});
await using cleanUp = new AsyncDisposableStack();
const { guests } = await literalGuests(
  { ...ready, from: '/share', addresses: ['10.9.0.11'] },
  cleanUp,
);
const { exitCode, output } = await exec(
  ready.docker,
  ready.docker.getContainer(guests[0]?.container ?? ''),
  [ENTER, 'bash', '-c', readFileSync(0, 'utf8')],
  { withinMs: 30 * 60_000 },
);
console.log(output);
process.exitCode = exitCode;
