import { join } from 'node:path';
import { expect, test } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { BUSYBOX } from './guest.ts';
import { literalGuests } from './testing/literal-guests.ts';
import { sh } from './testing/shell.ts';

const withImages = (...images: readonly string[]) =>
  setUp({
    images: ['machine', ...images],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
const addresses = ['10.9.0.11'];

test('in a user’s image, Docker pulls from a registry, and its container returns after a power cut without its unsynced data', async () => {
  const folder = join(import.meta.dirname, 'testing', 'docker-host');
  const ready = await withImages(folder);
  await using cleanUp = new AsyncDisposableStack();
  const {
    guests: [node, registry],
  } = await literalGuests(
    {
      ...ready,
      image: `image:${ready.images.get(folder)}`,
      addresses: [...addresses, '10.9.0.12'],
    },
    cleanUp,
  );
  expect(
    await sh(node, 'find /usr/sbin -name policy-rc.d; grep -r unsafe-io /etc/dpkg || true'),
  ).toBe('');
  const keys = 'cut -d" " -f2 /etc/ssh/ssh_host_ed25519_key.pub';
  expect(await sh(node, keys)).not.toBe(await sh(registry, keys));
  await sh(
    registry,
    `tar c ${BUSYBOX} | docker import - m2:5000/stand-in; docker push m2:5000/stand-in`,
  );
  const started = await sh(
    node,
    `docker run -d --name app --restart unless-stopped --memory 64m -v data:/data -p 80:80 m2:5000/stand-in ${BUSYBOX} httpd -f -h /data
     docker exec app ${BUSYBOX} sh -c 'echo synced > /data/a; sync -f /data; echo unsynced > /data/b'`,
  );
  expect(started).toContain('Downloaded newer image');
  const served = () =>
    sh(
      registry,
      `for file in a b; do ${BUSYBOX} wget -qO- http://m1/$file 2> /dev/null || true; done`,
    );
  expect(await served()).toBe('synced\nunsynced');
  await node?.machine.power?.cut();
  await node?.machine.power?.restore();
  await expect.poll(served, { timeout: 120_000, interval: 1_000 }).toContain('synced');
  expect(await served()).toBe('synced');
});

test('Debian 13 boots without a failed unit', async () => {
  const image = 'host@13';
  await using cleanUp = new AsyncDisposableStack();
  const { guests } = await literalGuests(
    { ...(await withImages(image)), image, addresses },
    cleanUp,
  );
  expect(
    await sh(guests[0], 'lsb_release -rs; systemctl --failed --no-legend; systemctl is-active ssh'),
  ).toBe('13\nactive');
});

test.for([
  [1_024, /^image \S+: expected an image with systemd and sshd, found no systemd$/],
  [80, /^diskSize: expected room for the files of \S+, found 80 MiB$/],
] as const)('the base image on a disk of %i MiB gets one message', async ([diskMiB, message]) => {
  const ready = await withImages();
  await using cleanUp = new AsyncDisposableStack();
  await expect(
    literalGuests({ ...ready, image: `image:${ready.base.tag}`, diskMiB, addresses }, cleanUp),
  ).rejects.toThrow(message);
});
