import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { builtInPlatform } from '../../built-in/platform.ts';
import { type Ready, setUp } from '../setup/set-up.ts';
import { imageHas } from '../testing/image-has.ts';
import { imageTag } from './build.ts';
import { IMAGES_FOLDER } from './built-in.ts';
import { findImage } from './find.ts';
import { pullImage } from './pull.ts';

let ready: Ready;
beforeAll(async () => {
  ready = await setUp({
    images: ['machine'],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
});

async function build(lines: string, env = {}) {
  const image = temporaryFolder({ Dockerfile: `ARG BASE\nFROM $BASE\n${lines}` });
  const built = await setUp({
    images: ['machine', image],
    folder: IMAGES_FOLDER,
    env: { ...process.env, ...env },
    progress: silent,
  });
  const tag = built.images.get(image) ?? '';
  onTestFinished(() => ready.docker.getImage(tag).remove({ force: true }));
  return { built, image, tag };
}

async function listen(server: Server, address: string) {
  await once(server.listen(0, address), 'listening');
  onTestFinished(() => void server.close());
  return `${address}:${(server.address() as AddressInfo).port}`;
}

test('a build uses the mirror through the proxy, trusts its private CA, and keeps no password', async () => {
  const folder = temporaryFolder({});
  const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')];
  const request =
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=mirror.invalid -addext subjectAltName=DNS:mirror.invalid';
  execaSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], {
    stdio: 'ignore',
  });
  const asked: string[] = [];
  const mirror = createTlsServer(
    { key: readFileSync(key), cert: readFileSync(cert) },
    async ({ url = '', headers }, response) => {
      if (headers.authorization !== `Basic ${btoa('me:Tr0ub4dor@mirror')}`)
        return void response.writeHead(401).end();
      asked.push(url);
      const answer = await fetch(`http://deb.debian.org${url}`);
      response.writeHead(answer.status).end(Buffer.from(await answer.arrayBuffer()));
    },
  );
  const proxy = createServer().on('connect', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    mirror.emit('connection', socket);
  });
  const { stdout: gateway } = await runProgram('docker', [
    'run',
    '--rm',
    ready.images.get('machine') ?? '',
    'ip',
    'route',
    'get',
    '192.0.2.1',
  ]);
  const env = {
    HTTPS_PROXY: `http://me:Tr0ub4dor@${await listen(proxy, /via (\S+)/.exec(String(gateway))?.[1] ?? '127.0.0.1')}`,
    BLACKSTART_DEBIAN_MIRROR: 'https://me:Tr0ub4dor%40mirror@mirror.invalid/debian',
  };
  const install = 'RUN apt-get update && apt-get install -y --no-install-recommends tini';
  await expect(build(install, env)).rejects.toMatchObject({
    hint: expect.stringContaining('certificate'),
  });
  const { tag } = await build(install, { ...env, NODE_EXTRA_CA_CERTS: cert });
  expect(asked).toContainEqual(expect.stringMatching(/^\/debian\/pool\/main\/t\/tini\//));
  expect(await imageHas(ready.docker, tag, 'Tr0ub4dor')).toBe(false);
});

test('others are built beside the first image, and no more start once they are not needed', async () => {
  const { docker, base } = ready;
  // The last one has to wait for a free place.
  const images = Array.from({ length: availableParallelism() + 2 }, (_, index) =>
    temporaryFolder({
      Dockerfile: `ARG BASE\nFROM $BASE\nRUN sleep ${index === 0 ? 0 : 15} # ${crypto.randomUUID()}`,
    }),
  );
  const tags = images.map((image) => imageTag(image, IMAGES_FOLDER, base));
  const present = async () =>
    (await Promise.all(tags.map((tag) => findImage(docker, tag)))).flatMap((one) => one?.tag ?? []);
  onTestFinished(async () => {
    for (const tag of await present()) await docker.getImage(tag).remove();
  });
  for (const first of ['is missing', 'exists']) {
    const needsOthers = vi.fn(async () => false);
    const options = { images, folder: IMAGES_FOLDER, env: process.env, progress: silent };
    const built = await setUp({ ...options, needsOthers });
    expect(needsOthers.mock.calls, first).toEqual([[tags[0]]]);
    expect([...built.images.values()], first).toEqual([tags[0]]);
    expect(await present(), first).toEqual(tags.slice(0, -1));
  }
});

test('a pull sends the login that `docker login` has stored', async () => {
  const logins: unknown[] = [];
  const registry = await listen(
    createServer(({ headers: { authorization } }, response) => {
      logins.push(authorization);
      response
        .writeHead(authorization ? 404 : 401, { 'www-authenticate': 'Basic realm="test"' })
        .end();
    }),
    '127.0.0.1',
  );
  const auth = Buffer.from('me:secret').toString('base64');
  vi.stubEnv(
    'DOCKER_CONFIG',
    temporaryFolder({ 'config.json': JSON.stringify({ auths: { [registry]: { auth } } }) }),
  );
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await pullImage(`${registry}/debian:12`, { ...ready, progress: silent })).toContain('404');
  expect(logins).toContain(`Basic ${auth}`);
});

test('a user’s Dockerfile may use BuildKit', async ({ skip }) => {
  const lines =
    'COPY --chmod=700 Dockerfile /\nRUN --mount=type=tmpfs,target=/scratch test -x /Dockerfile';
  const env = { DOCKER_BUILDKIT: '1' };
  const { failed } = await runProgram('docker', ['build', '--quiet', '-'], {
    input: 'FROM scratch\nLABEL a=b',
    env,
    reject: false,
  });
  if (failed) skip('missing BuildKit: this Docker client cannot build with it');
  await expect(build(lines, env)).resolves.toBeDefined();
});

test('a service starts although its image is not healthy yet, and may open 20,000 files', async () => {
  const { built, image } = await build(
    'HEALTHCHECK --interval=1s --retries=1 CMD false\nENTRYPOINT ["sleep", "600"]',
  );
  const plan = {
    name: 'own',
    system: 'own',
    image,
    port: 1,
    memoryMiB: 16,
    data: [],
    arguments: () => [],
    environment: () => ({}),
  };
  await using cluster = await builtInPlatform({ ...built, keep: 'no' }).provision(
    { name: 'own', settings: {}, machines: [{ name: 'own-1', services: [plan] }], systems: [] },
    {
      run: `test-health-${process.pid}`,
      progress: silent,
      needs: new Set(),
      onLog: () => undefined,
    },
  );
  const [service] = cluster.machines.flatMap(({ services }) => services);
  await service?.start();
  expect(await service?.exec(['sh', '-c', 'echo $(ulimit -Sn) $(ulimit -Hn)'])).toMatchObject({
    output: '20000 20000\n',
  });
});
