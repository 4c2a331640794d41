import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { demultiplex } from '../../docker/api/demultiplex.ts';
import { startIn } from '../../docker/api/exec.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { exportImages } from '../../docker/images/archive.ts';
import type { Registry } from './sources.ts';

/** A registry at an address of the switch. */
export interface PlacedRegistry extends Registry {
  readonly address: string;
}

export interface RegistryOptions extends Pick<Building, 'docker' | 'labels' | 'imageOf'> {
  /** The container in whose network it listens. */
  readonly networkOf: string;
  readonly registries: readonly PlacedRegistry[];
  /** Their full names. */
  readonly images: readonly string[];
}

const STARTS_WITHIN_MS = 60_000;

/**
 * Serves images of this host's Docker in place of their registries, and returns the certificate of
 * each registry by its name. An image is exported at its first pull, since a pattern may mean many.
 */
export async function startRegistry(
  { docker, labels, imageOf, networkOf, registries, images }: RegistryOptions,
  cleanUp: AsyncDisposableStack,
): Promise<Readonly<Record<string, string>>> {
  const container = await docker.createContainer({
    Image: imageOf('ansible'),
    Labels: { ...labels },
    Volumes: { '/images': {} },
    HostConfig: {
      NetworkMode: `container:${networkOf}`,
      CapDrop: ['ALL'],
      CapAdd: ['NET_BIND_SERVICE'],
      SecurityOpt: ['no-new-privileges'],
    },
  });
  cleanUp.defer(() => container.remove({ force: true, v: true }));
  await container.start();
  const program = readFileSync(join(import.meta.dirname, 'registry.py'), 'utf8');
  const settings = JSON.stringify({ registries, images });
  const command = ['python3', '-Ic', program, settings];
  const { stream } = await startIn(container, command, monotonicClock, { input: 'open' });
  cleanUp.defer(() => void stream.destroy());
  const [input = stream, errors = stream] = demultiplex(docker, stream);
  const copy = async (name: string): Promise<null> => {
    const archive = await exportImages(docker, await familyOf(name, images, docker));
    await container.putArchive(archive, { path: '/images/new' });
    return null;
  };
  const ready = Promise.withResolvers<Readonly<Record<string, string>>>();
  createInterface({ input }).on('line', async (line) => {
    if (line.startsWith('{')) return ready.resolve(JSON.parse(line));
    const error = await copy(line).catch(messageOf);
    if (stream.writable) stream.write(`${JSON.stringify(error)}\n`);
  });
  void text(errors).then((said) => ready.reject(failure(said)), ready.reject);
  return withTimeout(monotonicClock, ready.promise, STARTS_WITHIN_MS, 'the registry to start');
}

/** More images than this are a catalogue, of which a run needs few. */
const LARGEST_FAMILY = 16;

/** The listed images with the same base. Exported together, their common layers are written once. */
async function familyOf(
  name: string,
  images: readonly string[],
  docker: Docker,
): Promise<readonly string[]> {
  if (!images.includes(name)) throw new RangeError(`${name} is not listed`);
  const bases = await Promise.all(
    images.map(async (one) => (await docker.getImage(one).inspect()).RootFS.Layers?.[0]),
  );
  const family = images.filter((_, index) => bases[index] === bases[images.indexOf(name)]);
  return family.length > LARGEST_FAMILY ? [name] : family;
}

const failure = (output: string): HarnessError =>
  new HarnessError(
    'PROVISION',
    `the registry for containerImages has ended: ${output.trim().split('\n').at(-1)}`,
    { hint: 'Write each registry in one way, either with or without its port.' },
  );
