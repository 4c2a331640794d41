import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import type { ExecResult } from '../../../model/cluster/service.ts';
import { exec } from '../api/exec.ts';
import { helperRun } from '../api/labels.ts';
import { removeRun } from '../cleanup/leftovers.ts';
import { startWithDiskPrivileges } from '../disks/store.ts';
import type { Check } from './preflight.ts';

const PAGE = 'docs/guides/hosts.md#apparmor-and-selinux';

/** Prints the name, the mode and the attachment of each loaded profile. A Docker in a container does not know of them. */
const LIST_PROFILES = `grep -qsx Y /sys/module/apparmor/parameters/enabled || exit 0
mount -t securityfs securityfs /mnt
cd /mnt/apparmor/policy/profiles
shopt -s nullglob dotglob
for one in *; do
  for part in name mode attach; do read -r $part < "$one/$part"; done
  printf '%s\\t%s\\t%s\\n' "$name" "$mode" "$attach"
done`;

/** What AppArmor and SELinux of Docker's host would do to a run. `image` is built from images/machine. */
export async function securityChecks(docker: Docker, image: string): Promise<readonly Check[]> {
  const { run, labels } = helperRun('probe');
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(() => removeRun(docker, run));
  const container = await startWithDiskPrivileges(docker, { Image: image, Labels: labels });
  const listed = await withTimeout(
    monotonicClock,
    exec(docker, container, ['bash', '-ec', LIST_PROFILES]),
    60_000,
    'the list of AppArmor profiles',
  );
  return [appArmorCheck(listed), selinuxCheck((await docker.info()).SecurityOptions ?? [])];
}

/**
 * A whole machine has no profile. So the kernel gives each of its programs the host's profile for that path:
 * see find_attach in security/apparmor/domain.c. That is only a warning, because most playbooks run no such program.
 */
export function appArmorCheck({ exitCode, output }: ExecResult): Check {
  const check = { name: 'AppArmor', status: 'ok' } as const;
  if (exitCode !== 0) {
    const found = `its profiles cannot be listed: ${output.trim().split('\n')[0]}`;
    return { ...check, found, remedy: `Run \`sudo aa-status\` on Docker's host, and see ${PAGE}.` };
  }
  const names = output
    .split('\n')
    .map((line) => line.split('\t'))
    .filter(([, mode]) => mode === 'enforce' || mode === 'kill')
    // The kernel repeats the name of a profile that has no attachment.
    .filter(([name, , attachment]) => attachment !== name || name?.startsWith('/'))
    .map(([name]) => name)
    .toSorted();
  if (names.length === 0)
    return { ...check, found: 'no profile confines the programs of a machine' };
  return {
    ...check,
    found: `these profiles of the host also confine their programs in the machines of a playbook: ${names.join(', ')}`,
    remedy: `If your machines run one of these programs, unload its profile: \`printf NAME | sudo tee /sys/kernel/security/apparmor/.remove\`. See ${PAGE}.`,
  };
}

/** `options` are the security options of `docker info`. */
export function selinuxCheck(options: readonly string[]): Check {
  const check = { name: 'SELinux', status: 'ok' } as const;
  if (!options.includes('name=selinux')) return { ...check, found: 'Docker labels no containers' };
  return {
    ...check,
    found: 'Docker labels containers. A run lifts the labels of its own, but that was never tested',
    remedy: `If a check or a run fails with "Permission denied", start Docker without \`selinux-enabled\`. See ${PAGE}.`,
  };
}
