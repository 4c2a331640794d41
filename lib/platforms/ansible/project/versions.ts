import { join, relative } from 'node:path';
import { digest } from '../../../core/text/digest.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { fileParts } from '../../../core/user-files/digests.ts';
import { textOf } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { type IdentifyImage, OWN_IMAGE } from '../../../model/cluster/image-name.ts';
import { changedKeys, describeKey, withValueAt } from '../../../model/deployment/changed-keys.ts';
import type { Compared, Fingerprint, Inputs, Version } from '../../../model/deployment/versions.ts';
import { takenFromShell } from '../controller/environment.ts';
import type { Provisioner } from '../plan.ts';
import { upgradedSetting, whyNoUpgrade } from '../provisioning/upgrade.ts';
import { isImageOf } from '../surroundings/sources.ts';
import { copiedFiles, notableFolders } from './copy.ts';
import type { ProjectPlan } from './read.ts';

export function fingerprintOf(plan: ProjectPlan): Fingerprint {
  const { provisioner, hosts, namespaces } = plan;
  const { root, workingFolder, playbooks, inventories, commands, limit, packageSources } =
    provisioner;
  const near = (path: string) => `./${relative(workingFolder, path)}`;
  const interfacesOf = (machine: string) =>
    namespaces
      .flatMap(({ id, interfaces }) => (id === machine ? interfaces : []))
      .map(({ device, address, network }) => `${device}: ${address} in ${network}`);
  return {
    project: {
      provisioning: {
        options: {
          playbooks: playbooks.map((one) => (provisioner.files.includes(one) ? near(one) : one)),
          inventory: inventories.map(near),
          command: commands.length > 1 ? commands : commands[0],
          rollout: provisioner.rollout,
          upgrade: provisioner.upgrade,
          groups: provisioner.groups,
          limit,
          controller: provisioner.controller && {
            ...provisioner.controller,
            ...('sources' in provisioner.controller && {
              requirements: near(provisioner.controller.requirements),
              sources: undefined,
            }),
          },
          environment: provisioner.environment,
          arguments: provisioner.arguments,
          packageSources,
          containerImages: provisioner.containerImages,
          names: provisioner.names,
          mayFail: provisioner.mayFail,
        },
      },
      hosts: Object.fromEntries(
        hosts.map(({ name, ...host }) => [name, { ...host, interfaces: interfacesOf(name) }]),
      ),
      folders: Object.fromEntries(
        notableFolders(provisioner)
          .filter(({ name }) => !isWithin(join(root, workingFolder), join(root, name)))
          .map(({ name, mode }) => [relative(workingFolder, name), { mode: mode.toString(8) }]),
      ),
    },
    files: new Map(copiedFiles(provisioner).map(([name, file]) => [near(name), file])),
  };
}

export const inputsOf = (plan: ProjectPlan): Inputs => ({
  // No file is compared in a resolved form, so every edit counts as a change.
  definitions: [],
  paths: plan.trees,
  secretFiles: copiedFiles(plan.provisioner)
    .filter(([, file]) => textOf(file)?.trimStart().startsWith('$ANSIBLE_VAULT'))
    .map(([, { path }]) => path),
  remote: ownImagesOf(plan),
  imagePatterns: new Map(
    plan.provisioner.containerImages.map((one) => [one, (tag) => isImageOf(one, tag)]),
  ),
  fromShell: takenFromShell(plan.provisioner),
});

/** How the options and the machines of two versions differ. */
export function compareProjects(old: Version<ProjectPlan>, now: Version<ProjectPlan>): Compared {
  const before = fingerprintOf(old.plan);
  const differences = changedKeys(before.project, fingerprintOf(now.plan).project, 3).map(
    (key): Difference => ({
      file: 'the machines',
      ...describeKey(key),
      status: 'exercised',
      reason: 'each version provisions its own',
    }),
  );
  return {
    before,
    differences: [...differences, ...upgradeIn(old.plan.provisioner, now.plan.provisioner)],
    changesRuns: differences.length > 0,
  };
}

/** Says that the rehearsal runs the command for upgrades, or that this command is missing. */
function upgradeIn(old: Provisioner, now: Provisioner): readonly Difference[] {
  const about = { file: PROJECT_FILE, setting: 'upgrade' };
  const reason = whyNoUpgrade(old, now);
  if (reason) return [{ ...about, change: 'missing', status: 'not judged', reason }];
  const setting = upgradedSetting(old, now);
  if (setting === undefined || now.upgrade === undefined) return [];
  const because = `a change of \`${setting}\` is an upgrade`;
  return [{ ...about, change: 'runs in the rehearsal', status: 'exercised', reason: because }];
}

export async function shardParts(
  plan: ProjectPlan,
  identify: IdentifyImage,
): Promise<Readonly<Record<string, string>>> {
  const { project, files } = fingerprintOf(plan);
  const parts: Record<string, string> = {
    // Leave out the folders, which may differ between two checkouts of one commit.
    'definition of the machines': digest(withValueAt(project, ['folders'], undefined)),
    ...fileParts([...files]),
  };
  for (const image of ownImagesOf(plan)) parts[`image ${image}`] = await identify(image);
  for (const pattern of plan.provisioner.containerImages)
    parts[`image ${pattern}`] = await identify((tag) => isImageOf(pattern, tag));
  return parts;
}

const ownImagesOf = ({ hosts, provisioner: { controller } }: ProjectPlan): readonly string[] => [
  ...[...new Set(hosts.map(({ image }) => image))]
    .filter((image) => image.startsWith(OWN_IMAGE))
    .map((image) => image.slice(OWN_IMAGE.length)),
  ...(controller && 'image' in controller ? [controller.image] : []),
];
