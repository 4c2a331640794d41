import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { within, withTimeout } from '../../../core/async/within.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { forSelinux } from './container-options.ts';
import { type Endpoint, FOUND_DOCKER } from './endpoint.ts';

const RESPONSE_WITHIN_MS = 5_000;
const QUERY_WITHIN_MS = 60_000;

/** Creates a client for an endpoint, and points testcontainers to the same one. */
export function connectDocker({ host, certificates, explicit }: Endpoint): Docker {
  process.env['DOCKER_HOST'] = host;
  if (!explicit) process.env[FOUND_DOCKER] = host;
  if (certificates !== undefined) {
    process.env['DOCKER_TLS_VERIFY'] = '1';
    process.env['DOCKER_CERT_PATH'] = certificates;
  }
  // Ryuk, the reaper of testcontainers, needs an image from a registry. Our own clean-up does not.
  process.env['TESTCONTAINERS_RYUK_DISABLED'] ??= 'true';
  return newClient(connection(host, certificates));
}

/** dockerode is loaded on demand, because it brings SSH and gRPC with it, and many commands do not connect. */
function newClient(connecting: Docker.DockerOptions): Docker {
  const Dockerode: typeof Docker = createRequire(import.meta.url)('dockerode');
  class Client extends Dockerode {
    /**
     * Handles SELinux for all callers. Compose and testcontainers have their own clients, so their callers need
     * `withoutLabel`.
     */
    override createContainer(options: Docker.ContainerCreateOptions): Promise<Docker.Container> {
      return super.createContainer(forSelinux(options));
    }

    override info(): ReturnType<Docker['info']> {
      return inTime(super.info(), 'Docker to describe itself');
    }

    override listNetworks(options: object = {}): Promise<Docker.NetworkInspectInfo[]> {
      return inTime(super.listNetworks(options), 'Docker to list its networks');
    }
  }
  return new Client(connecting);
}

/** A daemon whose network code is deadlocked still answers a ping, but no query that involves its networks. */
function inTime<T>(query: Promise<T>, what: string): Promise<T> {
  return withTimeout(monotonicClock, query, QUERY_WITHIN_MS, what);
}

function connection(host: string, certificates: string | undefined): Docker.DockerOptions {
  const local = host.match(/^(?:unix|npipe):\/\/(.+)$/)?.[1];
  if (local !== undefined) return { socketPath: local };
  const { protocol, hostname, port, username } = new URL(host);
  if (protocol === 'ssh:') {
    const agent = process.env['SSH_AUTH_SOCK'];
    const options = { protocol: 'ssh' as const, host: hostname, port: port || '22', username };
    return agent === undefined ? options : { ...options, sshOptions: { agent } };
  }
  const tls = certificates === undefined ? {} : tlsFiles(certificates);
  const secure = certificates !== undefined || protocol === 'https:';
  return {
    protocol: secure ? 'https' : 'http',
    host: hostname,
    port: port || (secure ? '2376' : '2375'),
    ...tls,
  };
}

function tlsFiles(folder: string): { ca: Buffer; cert: Buffer; key: Buffer } {
  const read = (name: string) => readFileSync(join(folder, name));
  return { ca: read('ca.pem'), cert: read('cert.pem'), key: read('key.pem') };
}

/** @throws HarnessError if a daemon is there, but this user may not use its socket */
export function assertPermitted({ host }: Endpoint, why: string): void {
  if (!why.includes('EACCES')) return;
  throw new HarnessError('NO_ENGINE', `you have no permission to use Docker at ${host}: ${why}`, {
    hint: 'Join the group docker (sudo usermod -aG docker $USER), and log in again. Its members can become root.',
  });
}

/** Whether the Docker daemon responds, with the error message if it does not. */
export async function ping(
  docker: Docker,
): Promise<{ readonly answers: boolean; readonly why: string }> {
  const answer = await within(
    monotonicClock,
    RESPONSE_WITHIN_MS,
    docker.ping().then(
      () => ({ answers: true, why: 'it responds' }),
      (error: unknown) => ({ answers: false, why: messageOf(error) }),
    ),
  );
  return answer === 'late'
    ? { answers: false, why: `no response within ${RESPONSE_WITHIN_MS / 1_000} s` }
    : answer.value;
}
