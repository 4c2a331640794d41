import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { ensureImages } from '../../docker/images/build.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import type { Ready } from '../../docker/setup/set-up.ts';

const VERSION = 'blackstart-stand-in';

/** The account and the socket for sshd of Ubuntu 24.04, and the package manager and the D-Bus daemon of Rocky. */
const TRAITS = `RUN apt-get update && apt-get install -y --no-install-recommends dnf dbus-broker \\
 && useradd --create-home --uid 1000 ubuntu \\
 && systemctl enable ssh.socket && systemctl add-requires ssh.service ssh.socket`;

/** Builds images/ubuntu on a Debian with traits of other distributions, because tests have no registry. Returns its tag. */
export async function standInImage(ready: Ready): Promise<string> {
  const [base, name] = [`ubuntu:${VERSION}`, `ubuntu@${VERSION}`];
  await runProgram('docker', ['build', '--tag', base, '-'], {
    input: `FROM ${ready.images.get('host')}\n${TRAITS}`,
  });
  try {
    const tags = await ensureImages({
      ...ready,
      folder: IMAGES_FOLDER,
      names: [name],
      progress: silent,
    });
    return tags.get(name) ?? '';
  } finally {
    await ready.docker.getImage(base).remove({ noprune: true });
  }
}
