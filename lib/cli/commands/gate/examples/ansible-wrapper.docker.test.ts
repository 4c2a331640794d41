import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silent } from '../../../../core/async/progress.ts';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { IMAGES_FOLDER } from '../../../../platforms/docker/images/built-in.ts';
import { setUp } from '../../../../platforms/docker/setup/set-up.ts';
import { ANSIBLE_EXAMPLES } from '../../../testing/ansible-examples.ts';
import { GATE_WITHIN } from '../../../testing/compose-examples.ts';
import { runInProcess } from '../../../testing/run-in-process.ts';

const cwd = join(ANSIBLE_EXAMPLES, 'wrapper');

test('a tool that wraps Ansible deploys, reconfigures and recovers', GATE_WITHIN, async () => {
  await buildImage();
  const reports = temporaryFolder();
  const { status, stdout, stderr } = await runInProcess(['run', '--reports', reports], { cwd });
  expect(status, stdout + stderr).toBe(0);
  const textOf = (pattern: string): string =>
    globSync(join(reports, 'latest', pattern))
      .map((path) => readFileSync(path, 'utf8'))
      .join('\n');
  // Redis writes only to its log file. It starts after the power cut, and in each of the two commands.
  const log = textOf('**/*store-container.log');
  expect(log.match(/Ready|bye bye/g)?.join(', '), log).toMatch(
    /Ready, bye bye, Ready, bye bye, Ready$/,
  );
  expect(stdout + stderr + textOf('**/*.{log,json,jsonl,yaml}')).not.toContain('public-Example');
});

async function buildImage(): Promise<void> {
  const image = join(cwd, 'image');
  const { docker, images } = await setUp({
    images: [image],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
  await docker
    .getImage(images.get(image) ?? '')
    .tag({ repo: 'registry.example.com/sitectl/redis', tag: '1' });
}
