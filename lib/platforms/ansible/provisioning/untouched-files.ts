import type Docker from 'dockerode';
import type { Provisioner } from '../plan.ts';
import { inContainer } from './booted.ts';
import { inProject, OWN } from './controller.ts';

/** With `noatime`, the read of the probe leaves no trace, and nothing is printed. A file may have been deleted. */
const PRINT = `probe=${OWN}/probe; echo > $probe; touch -a -d @0 $probe; cat $probe > /dev/null
[ -n "$(find $probe -newerat @1)" ] || exec cat > /dev/null
xargs -0r sh -c 'find "$@" -maxdepth 0 -type f ! -newerat @1 ! -cnewer ${OWN}/started -print0 || true' sh`;

/** The files of the project that, for certain, no program in Ansible's container has read or changed. */
export async function untouchedFiles(
  docker: Docker,
  container: Docker.Container,
  { files }: Provisioner,
): Promise<string[]> {
  const found = await inContainer(docker, container, {
    purpose: 'list the files that Ansible did not read',
    script: PRINT,
    input: files.map((file) => `${inProject(file)}\0`).join(''),
  });
  const paths = new Set(String(found).split('\0'));
  return files.filter((file) => paths.has(inProject(file)));
}
