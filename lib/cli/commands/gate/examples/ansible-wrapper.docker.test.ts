import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silent } from '../../../../core/async/progress.ts';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { IMAGES_FOLDER } from '../../../../platforms/docker/images/built-in.ts';
import { setUp } from '../../../../platforms/docker/setup/set-up.ts';
import { readHistoryFile } from '../../../../run/recording/history-file.ts';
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

test('other images get the command for upgrades, and never the rollout', GATE_WITHIN, async () => {
  await buildImage();
  const [file, globals] = ['blackstart.yaml', 'config/globals.yml'];
  const textOf = (name: string) => readFileSync(join(cwd, name), 'utf8');
  const copyWith = (files: Record<string, string>): string => {
    const folder = temporaryFolder();
    cpSync(cwd, folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return join(folder, file);
  };
  const upgraded = copyWith({
    [file]: textOf(file).replace('*:1', '*:2'),
    [globals]: textOf(globals).replace('redis:1', 'redis:2'),
  });
  // It still offers the images of the machines, and its rollout goes back to the first one.
  const disguised = copyWith({
    [file]: textOf(file)
      .replace("*:1'", "*:1', 'registry.example.com/sitectl/*:2'")
      .replace('sitectl reconfigure "$@"', 'sitectl upgrade'),
  });
  const steps = [upgraded, disguised].map(
    (revision) => `{ at: after recovery, step: { apply: { revision: ${revision} } }, target: all }`,
  );
  const own = copyWith({
    [file]: textOf(file).replace(/schedule:.*(?=expect:)/s, `schedule: [${steps}]\n    `),
  });
  const reports = temporaryFolder();
  const { status, stdout, stderr } = await runInProcess(['run', own, '--reports', reports]);
  expect(status, stdout + stderr).toBe(2);
  const { events } = await readHistoryFile(join(reports, 'latest', 'history.jsonl'));
  expect(events.of('healed').map(({ proofs }) => proofs[0]?.observed)).toEqual([
    'the playbook restarted or stopped store-container',
    expect.stringContaining(
      'the container store on store1 now has the image registry.example.com/sitectl/redis:1',
    ),
  ]);
});

async function buildImage(): Promise<void> {
  const image = join(cwd, 'image');
  const { docker, images } = await setUp({
    images: [image],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
  const built = docker.getImage(images.get(image) ?? '');
  for (const tag of ['1', '2'])
    await built.tag({ repo: 'registry.example.com/sitectl/redis', tag });
}
