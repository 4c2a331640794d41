import type Docker from 'dockerode';
import { silent } from '../core/async/progress.ts';
import { HarnessError } from '../core/errors/errors.ts';
import { assertPermitted, connectDocker, ping } from '../platforms/docker/api/client.ts';
import { type Endpoint, resolveEndpoint } from '../platforms/docker/api/endpoint.ts';
import { ensureDocker, isDockerInstalled } from '../platforms/docker/setup/ensure-docker.ts';

export interface Connection {
  readonly docker: Docker;
  readonly endpoint: Endpoint;
}

/** Connects to a running Docker daemon. Installs nothing, so it suits inspection and clean-up. */
export async function connect(): Promise<Connection> {
  const endpoint = resolveEndpoint(process.env);
  const docker = connectDocker(endpoint);
  const { answers, why } = await ping(docker);
  assertPermitted(endpoint, why);
  if (answers) return { docker, endpoint };
  throw new HarnessError(
    'NO_ENGINE',
    `no Docker Engine responds at ${endpoint.host} (${endpoint.source}): ${why}`,
    {
      hint: 'Start Docker, or set DOCKER_HOST to another daemon. `blackstart run` can install Docker.',
    },
  );
}

/**
 * Connects to Docker, and restarts the daemon if it is installed but not running. Only that daemon
 * can remove what a run left in it. Installs nothing.
 */
export async function connectOrStart(): Promise<Connection> {
  if (!isDockerInstalled(process.env)) return connect();
  return ensureDocker({ env: process.env, progress: silent });
}
