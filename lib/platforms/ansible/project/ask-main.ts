// The child process of answers.ts. It reads a question, and prints the inventory, the image's id or an error.

import { text } from 'node:stream/consumers';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { controllerImage } from '../controller/image.ts';
import { askInContainer } from './container.ts';
import { replyOfError } from './refusal.ts';

const shown = new Set<string>();

function progress(activity: string): void {
  if (!shown.has(activity)) console.error(activity);
  shown.add(activity);
}

try {
  const question = JSON.parse(await text(process.stdin));
  const { env } = process;
  const ready = await setUp({ images: ['ansible'], folder: IMAGES_FOLDER, env, progress });
  const [docker, builtIn] = [ready.docker, ready.images.get('ansible') ?? ''];
  const image = await controllerImage(question.provisioner, { docker, builtIn, env, progress });
  if (process.argv[2] !== 'image' && question.provisioner.commands.length > 0)
    progress('reading the inventory and the variables of the command');
  const reply =
    process.argv[2] === 'image' ? { id: image.Id } : await askInContainer(docker, image, question);
  console.log(JSON.stringify(reply));
} catch (error) {
  console.log(JSON.stringify(replyOfError(error)));
}
