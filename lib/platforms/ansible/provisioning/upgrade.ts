// A deployment tool changes settings with one command, and versions with another. A release with the wrong one says
// nothing about the real release.
import { isDeepStrictEqual } from 'node:util';
import { contentsDigest } from '../../../core/user-files/mounted-files.ts';
import { installedFiles } from '../controller/image.ts';
import type { Provisioner } from '../plan.ts';
import { copiedFiles } from '../project/copy.ts';
import type { Booted } from './booted.ts';

/** The setting that makes a revision an upgrade of what the machines run. Undefined if it is none. */
export function upgradedSetting(running: Provisioner, revision: Provisioner): string | undefined {
  if (!isDeepStrictEqual(toolOf(running), toolOf(revision))) return 'controller';
  const staysOffered = running.containerImages.every((one) =>
    revision.containerImages.includes(one),
  );
  return staysOffered ? undefined : 'containerImages';
}

function toolOf(provisioner: Provisioner): unknown {
  const { controller } = provisioner;
  if (controller === undefined || 'image' in controller) return controller;
  const files = copiedFiles({ ...provisioner, files: installedFiles(provisioner) });
  return [controller.python, files.map(([, file]) => contentsDigest(file))];
}

/** Whether a project releases an upgrade as it releases any other change. Playbooks without a `rollout` do. */
export const hasOneRelease = ({ commands, rollout, upgrade }: Provisioner): boolean =>
  upgrade === rollout && (upgrade !== undefined || commands.length === 0);

/** Why a revision cannot be released on what the machines run. Undefined if it can. */
export function whyNoUpgrade(running: Provisioner, revision: Provisioner): string | undefined {
  if (revision.upgrade !== undefined || hasOneRelease(revision)) return undefined;
  const setting = upgradedSetting(running, revision);
  return (
    setting &&
    `a change of \`${setting}\` is an upgrade, and the topology has no command for that in \`upgrade\``
  );
}

const LIST = `exec 2> /dev/null; for engine in docker podman; do timeout 30 $engine ps --all --format '{{.Names}} {{.Image}}'; done`;

/**
 * Watches the containers in the machines during a rollout. One entry of `containerImages` may match the old and the new
 * tag, so only the machines show such an upgrade. The result says why the rollout was the wrong command.
 */
export async function watchImages({ guests }: Booted): Promise<() => Promise<string | undefined>> {
  const list = async (): Promise<ReadonlyMap<string, string | undefined>> => {
    const each = guests.map(async (guest) => {
      // A machine may have no power.
      const { output } = await guest.exec(['sh', '-c', LIST]).catch(() => ({ output: '' }));
      return [...output.matchAll(/^(\S+) (\S+)$/gm)].map(
        ([, name, image]) => [`${name} on ${guest.machine.name}`, image] as const,
      );
    });
    return new Map((await Promise.all(each)).flat());
  };
  const before = await list();
  return async () => {
    const [name, image] =
      (await list()).entries().find(([one, now]) => (before.get(one) ?? now) !== now) ?? [];
    return (
      name &&
      `it is an upgrade, because the container ${name} now has the image ${image}. Name the tag of each revision in its \`containerImages\`, so that the command in \`upgrade\` runs`
    );
  };
}
