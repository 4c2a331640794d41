import { digest } from '../../../core/text/digest.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import type { AnsiblePlan } from '../plan.ts';
import { copyDigest } from '../project/copy.ts';

/** Raise it if this folder changes what it leaves on a disk or in a cache entry. */
const FORMAT = 6;

/**
 * The digest of all that decides the provisioned disks. The project's place, its systems and its
 * scenarios do not. `images` identifies those of the machines and of Blackstart's helpers.
 */
export const inputsDigest = (plan: AnsiblePlan, images: readonly string[]): string =>
  digest([copyDigest(plan.provisioner), settingsDigest(plan, images)]);

/** Like `inputsDigest`, but without the contents of the files. */
export const settingsDigest = (plan: AnsiblePlan, images: readonly string[]): string =>
  digest(settingsOf(plan, images));

export const [HOSTS, IMAGES] = ['the hosts', 'the images'];

/**
 * One digest for each setting of `settingsDigest`, by the name that messages use. The lists of files and folders are
 * left out.
 */
export function namedSettings(
  plan: AnsiblePlan,
  imageDigests: readonly string[],
): [name: string, digest: string][] {
  const [format, provisioning, hosts, images, ...networks] = settingsOf(plan, imageDigests);
  const { files: _, emptyFolders: __, ...options } = provisioning;
  const all: (readonly [string, unknown])[] = [
    ['the version of Blackstart', format],
    ...Object.entries(options).map(([name, value]) => [`the setting ${name}`, value] as const),
    [HOSTS, hosts],
    [IMAGES, images],
    ['the networks', networks],
  ];
  return all.map(([name, value]) => [name, digest([value])]);
}

function settingsOf(
  { provisioner, hosts, networks, namespaces }: AnsiblePlan,
  images: readonly string[],
) {
  const { root: _, vaultPasswordFile: __, vaultIdentities: ___, ...rest } = provisioner;
  const { fixedVariables: ____, ...options } = rest;
  return [
    FORMAT,
    { ...options, rollout: undefined, upgrade: undefined, copyOf: undefined },
    hosts,
    images,
    networks.map(({ name, prefixLength, mtu }) => [name, prefixLength, mtu]),
    namespaces.filter(({ machine }) => machine !== CLIENTS),
  ] as const;
}
