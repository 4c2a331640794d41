// The child process of answers.ts. It reads a provisioner, and prints its inventory or an error.

import { text } from 'node:stream/consumers';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { askInContainer } from './container.ts';
import { replyOfError } from './refusal.ts';

const shown = new Set<string>();

function progress(activity: string): void {
  if (!shown.has(activity)) console.error(activity);
  shown.add(activity);
}

try {
  const provisioner = JSON.parse(await text(process.stdin));
  const { env } = process;
  const ready = await setUp({ images: ['ansible'], folder: IMAGES_FOLDER, env, progress });
  const image = ready.images.get('ansible') ?? '';
  console.log(JSON.stringify(await askInContainer(ready.docker, image, provisioner)));
} catch (error) {
  console.log(JSON.stringify(replyOfError(error)));
}
