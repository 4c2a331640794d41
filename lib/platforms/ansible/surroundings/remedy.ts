import { isIPv4 } from 'node:net';
import { shortList } from '../../../core/text/short-list.ts';

export interface Refused {
  readonly host: string;
  /** Set if it is known to be a part of the deployment: the addresses that it may have. */
  readonly own?: readonly string[] | undefined;
}

/**
 * What to do about hosts that the machines could not reach. Any of them may be the deployment's own
 * API, which is production. So this never proposes an entry for `packageSources`.
 */
export function remedyForRefused(refused: readonly Refused[]): string {
  const named = refused.filter(({ host }) => !isIPv4(nameOf(host)));
  const known = named.find(({ own }) => own !== undefined);
  if (known?.own !== undefined) {
    const [name, own] = [nameOf(known.host), known.own];
    const choice = own.length > 1 ? ` The virtual IPs are ${shortList(own)}.` : '';
    return `${name} seems to be a name of this deployment. Give its address with \`names: { ${name}: ${own.length === 1 ? own[0] : 'ADDRESS'} }\` (for init: --set).${choice}`;
  }
  const inside =
    named.length > 0
      ? 'a name of this deployment, such as that of a virtual IP, needs its address in `names`'
      : 'an address of this deployment needs its subnet in `networks`';
  return `If that is the cause: ${inside}. Only a server of packages or downloads belongs in \`packageSources\`, never a production system (for init: --set).`;
}

const nameOf = (host: string): string => host.replace(/:.*/, '');

/** What to do if the error is that of Docker or Podman about an image that it cannot get. */
export function remedyForPull(error: string): string | undefined {
  const missing = /([\w.:/@-]+) is not among the containerImages/.exec(error)?.[1];
  if (missing?.includes('@'))
    return "This host's Docker does not keep the manifest of a digest. Name the image by its tag in your variables.";
  if (missing !== undefined)
    return `Run \`docker pull ${missing}\` on this host, and check that \`containerImages\` matches it.`;
  const registry = /\b(?:Get|Head) \\*"https?:\/\/([\w.:-]+)\/v2\/[^"]*": dial tcp/.exec(
    error,
  )?.[1];
  if (registry === undefined) return undefined;
  const pattern = registry === 'registry-1.docker.io' ? 'IMAGE' : `'${registry}/*'`;
  return `Unless your playbook installs that registry, pull the images on this host, and add \`containerImages: [${pattern}]\` (for init: --set). See docs/ansible-provisioning.md#container-images.`;
}
