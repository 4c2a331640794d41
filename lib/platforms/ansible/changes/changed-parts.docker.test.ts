import { join } from 'node:path';
import { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import { expect, test } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import type { Usage } from '../../../core/history/usage.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { judgeParts } from '../../../features/gate/verdict/exercised/parts.ts';
import { exec } from '../../docker/api/exec.ts';
import { helperRun } from '../../docker/api/labels.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { addContents, containerOptions, OWN } from '../controller/contents.ts';
import type { Provisioner } from '../plan.ts';
import { findFiles } from '../project/provisioner.ts';
import { parseEvent } from '../provisioning/outcome.ts';
import { changedParts } from './changed-parts.ts';
import { UNUSED } from './compare-parts.ts';
import { filesOf } from './testing/two-versions.ts';
import { marksOf, versionOf } from './usage.ts';

const COMMAND = 'ansible-playbook -i hosts site.yml';

const EXPECTED = {
  'a playbook read it': 'roles/db/files/data.yml, roles/db/templates/used.j2',
  'its tasks or variables could not be compared': 'roles/db/tasks/plain.json',
  'no playbook read it': 'README.md, roles/db/templates/unused.j2',
  'a task used it':
    'ansible_user, by_lookup, by_vars, direct, in_template, inner, of_host, of_play, package, parameter, secret',
  'a task of the baseline used it': 'dropped',
  'it decided whether a task ran': 'switch',
  'nothing used it': 'ansible_usr, in_dead_branch, in_title, misspelt, spare',
  'the tasks used another definition of it': 'overridden, package',
  'only skipped tasks used it': 'in_skipped',
  'only a handler on new machines used it, and none on the cluster with data': 'in_handler',
  'no file names it any more': 'Obsolete, forgotten',
  'it ran on the cluster with data': 'Flush, Good item, In a block, base, import_playbook',
  'it ran on new machines': 'Install',
  'it ran under the baseline': 'Removed',
  'it ran under the baseline, and no longer does': 'Turned off',
  'it ran only on new machines, and not on the cluster with data':
    'In a handler, Like a handler, Restart',
  'it reacts otherwise to a change, and had none to react to on the cluster with data':
    'Notifies, Rolling',
  'it was skipped, or cannot work in a container': 'Skipped {{ in_title }}, idle',
  'a new item of its loop was skipped, or cannot work in a container': 'New item',
  'under the baseline, it was skipped, or cannot work in a container': 'Removed and skipped',
  'it never ran': 'Not included, Rescue, Start, Tagged',
  'Ansible reads the same tasks and variables': 'Moved',
};

test.for([
  ['newest', 'ansible'],
  ['oldest', join(import.meta.dirname, '../controller/testing/execution-environment')],
] as const)(
  'the %s core reports what has changed, and what of that was used',
  { timeout: 900_000 },
  async ([, name]) => {
    const { docker, images } = await setUp({
      images: [name],
      folder: IMAGES_FOLDER,
      env: process.env,
      progress: silent,
    });
    const image = images.get(name) ?? '';
    const versionFrom = (files: Readonly<Record<string, string>>) => ({
      ...findFiles({ folders: [temporaryFolder(files)], command: COMMAND, controller: { image } }),
      secrets: [],
      clientFolders: new Map(),
    });
    const [before, after] = [filesOf('baseline'), filesOf('candidate')];
    const [old, now] = [versionFrom(before), versionFrom(after)];
    const files = Object.keys(after).filter((file) => before[file] !== after[file]);
    const parts = changedParts(
      old,
      now,
      files.map((file) => ({ file, change: 'changed', ...UNUSED })),
    );
    const [rolledOut, ...onNewMachines] = await Promise.all([
      play(docker, image, now.provisioner),
      ...[old, now].map(({ provisioner }) =>
        play(docker, image, { ...provisioner, environment: { NEW: '1' } }),
      ),
    ]);
    const judged = judgeParts(parts, { onNewMachines, onRunningCluster: [rolledOut] });
    const byReason = [...Map.groupBy(judged, ({ reason }) => reason)].map(([reason, same]) => [
      reason,
      same
        .map(({ setting, file }) => setting ?? file)
        .toSorted()
        .join(', '),
    ]);
    expect(Object.fromEntries(byReason)).toEqual(EXPECTED);
    // Neither the value in the vault, nor a digest of any value.
    expect(JSON.stringify([parts, rolledOut])).not.toMatch(/Zq81xw|[\da-f]{20}/);
  },
);

/** The project's only host is the controller itself. */
async function play(docker: Docker, tag: string, provisioner: Provisioner): Promise<Usage> {
  const image = await docker.getImage(tag).inspect();
  const container = await docker.createContainer({
    ...containerOptions(provisioner, image, 600),
    Labels: helperRun('test').labels,
    HostConfig: { NetworkMode: 'none' },
  });
  await using _ = { [Symbol.asyncDispose]: () => container.remove({ force: true }) };
  const archive = pack();
  addContents(archive, provisioner, { image, mayFail: [] });
  archive.finalize();
  await container.putArchive(Readable.from(archive), { path: '/' });
  await container.start();
  const script = `if ${COMMAND} > /tmp/log 2>&1; then cat ${OWN}/events; else cat /tmp/log; false; fi`;
  const { exitCode, output } = await exec(docker, container, ['sh', '-c', script], {
    withinMs: 600_000,
  });
  expect(exitCode, output).toBe(0);
  const events = output
    .trim()
    .split('\n')
    .map((line) => parseEvent(line, new Map()));
  return { version: versionOf(provisioner), marks: marksOf(events, []) };
}
