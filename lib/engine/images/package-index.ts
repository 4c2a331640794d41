import type Docker from 'dockerode';
import { HarnessError } from '../../core/errors/errors.ts';
import type { ImageRef } from './find.ts';

const REPOSITORY = 'blackstart/package-index';

/**
 * Configures apt like the official images: no fsync and no translations. apt parses its index only
 * once.
 */
const fetchIndex = `set -e
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/blackstart
cat > /etc/apt/apt.conf.d/zz-blackstart <<'END'
Acquire::Languages "none";
Dir::Cache::pkgcache "pkgcache.bin";
Dir::Cache::srcpkgcache "";
END
apt-get update
apt-cache gencaches`;

/** The base image plus a current package index, so that several builds need not each fetch it. */
export async function withPackageIndex(docker: Docker, base: ImageRef): Promise<ImageRef> {
  const container = await docker.createContainer({
    Image: base.id,
    Cmd: ['sh', '-c', fetchIndex],
    Tty: true,
  });
  try {
    await container.start();
    const { StatusCode: code } = await container.wait();
    if (code !== 0) {
      const log = await container.logs({ stdout: true, stderr: true });
      throw new HarnessError('IMAGE', `apt-get update ended with code ${code} in ${base.tag}`, {
        hint: `Containers must reach the Debian mirror. Its output:\n${log}`,
      });
    }
    const tag = `${process.pid}`;
    const { Id: id } = await container.commit({ repo: REPOSITORY, tag, changes: 'CMD ["bash"]' });
    return { tag: `${REPOSITORY}:${tag}`, id };
  } finally {
    await container.remove({ force: true });
  }
}
