import { randomBytes } from 'node:crypto';
import type Docker from 'dockerode';
import { HarnessError } from '../../../core/errors/errors.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import type { Environment } from '../api/endpoint.ts';
import { buildOutputTail } from '../api/output.ts';
import { buildFromFiles } from './build-files.ts';
import {
  buildVariables,
  debianMirror,
  trustedCertificates,
  withoutLogin,
} from './build-network.ts';
import type { ImageRef } from './find.ts';

const REPOSITORY = 'blackstart/package-index';

/**
 * Configures apt like the official images: no fsync and no translations. apt parses its index only
 * once. The mirror's login (see `buildVariables`) is written only to /dev/shm, which no image keeps.
 */
const FETCH_INDEX = `set -e
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/blackstart
cat > /etc/apt/apt.conf.d/zz-blackstart <<'END'
Acquire::Languages "none";
Dir::Cache::pkgcache "pkgcache.bin";
Dir::Cache::srcpkgcache "";
END
if [ -s /tmp/mirror ]; then
  install -m 644 /tmp/certificates /etc/apt/certificates.pem
  echo 'Acquire::https::CAInfo "/etc/apt/certificates.pem";' >> /etc/apt/apt.conf.d/zz-blackstart
  find /etc/apt \\( -name '*.list' -o -name '*.sources' \\) -exec sed -i -E "s#https?://deb.debian.org/debian#$(cat /tmp/mirror)#" {} +
fi
if [ "\${FTP_PROXY%% *}" = machine ]; then
  ln -sf /dev/shm/apt-login /etc/apt/auth.conf.d/blackstart-build.conf
  for hook in Update Install; do
    echo "APT::$hook::Pre-Invoke:: \\"printenv FTP_PROXY > /dev/shm/apt-login || true\\";"
  done >> /etc/apt/apt.conf.d/zz-blackstart
fi
rm /tmp/mirror /tmp/certificates /tmp/fetch-index
apt-get update --error-on=any
apt-cache gencaches`;

export interface PackageIndexOptions {
  readonly docker: Docker;
  readonly env: Environment;
  readonly signal?: AbortSignal | undefined;
}

/** A temporary copy of a base image with the user's mirror and a current package index, which its builds share. */
export async function withPackageIndex(
  base: ImageRef,
  { docker, env, signal }: PackageIndexOptions,
): Promise<ImageRef & AsyncDisposable> {
  const tag = `${REPOSITORY}:${randomBytes(5).toString('hex')}`;
  const mirror = withoutLogin(debianMirror(env) ?? '');
  const files = {
    Dockerfile: `FROM ${base.tag}\nCOPY mirror certificates fetch-index /tmp/\nRUN sh /tmp/fetch-index`,
    mirror,
    certificates: mirror && trustedCertificates(env),
    'fetch-index': FETCH_INDEX,
  };
  let output = '';
  await buildFromFiles(docker, files, {
    tag,
    signal,
    buildArguments: buildVariables(env),
    onMessage: ({ stream = '' }) => {
      output += stream;
    },
  }).catch((cause: unknown) => {
    signal?.throwIfAborted();
    const last = withoutSecrets(buildOutputTail(output).join('\n    ')).text;
    throw new HarnessError('IMAGE', `apt-get update failed in ${base.tag}`, {
      hint: `Containers must reach a Debian mirror (docs/guides/hosts.md#company-networks). It ended with:\n    ${last}`,
      cause,
    });
  });
  return {
    tag,
    digest: base.digest,
    [Symbol.asyncDispose]: async () => void (await docker.getImage(tag).remove()),
  };
}
