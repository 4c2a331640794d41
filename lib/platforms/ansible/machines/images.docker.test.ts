import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { silent } from '../../../core/async/progress.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { BUSYBOX, type Guest } from './guest.ts';
import { LIST_DEVICES, LIST_WRITABLE, ofHost } from './testing/host-access.ts';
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

describe('in a user’s image', () => {
  const cleanUp = new AsyncDisposableStack();
  let node: Guest | undefined;
  let registry: Guest | undefined;
  beforeAll(async () => {
    const folder = join(import.meta.dirname, 'testing', 'docker-host');
    const ready = await withImages(folder);
    const image = `image:${ready.images.get(folder)}`;
    const options = { ...ready, image, addresses: [...addresses, '10.9.0.12'] };
    [node, registry] = (await literalGuests(options, cleanUp)).guests;
  });
  afterAll(() => cleanUp.disposeAsync());

  test('Docker pulls from a registry, and its container returns after a power cut without its unsynced data', async () => {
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

  test('a privileged container has the machine’s network, and nothing of the host', async () => {
    await sh(node, 'cd /; tar c bin lib* | docker import - links');
    const privileged = (script: string) =>
      sh(
        node,
        `docker run --rm --privileged --network host -v /usr:/usr:ro links sh -c '${script}'`,
      );
    const writable = await privileged(LIST_WRITABLE);
    expect(writable).toContain('/sys/devices/virtual/net/eth0/mtu');
    expect(ofHost(writable)).toEqual([]);
    expect(await privileged(LIST_DEVICES)).toBe('full null pts/ptmx random tty urandom zero');
    expect(await privileged('mknod /null c 1 3 || true')).toContain('not permitted');
  });

  test('root owns /dev/null, so a link that masks a unit can get an owner', async () => {
    const link = '/etc/systemd/system/later.service';
    expect(
      await sh(node, `ln -s /dev/null ${link}; chown root:root ${link}; stat -Lc %U ${link}`),
    ).toBe('root');
  });

  test('systemd knows of the container, and the places that Ansible reads do not', async () => {
    expect(
      await sh(
        node,
        'systemd-detect-virt; cat /proc/1/environ /run/systemd/container 2> /dev/null || true',
      ),
    ).toBe('container-other');
  });

  test('chrony runs, and leaves the clock alone', async () => {
    expect(await sh(node, 'systemctl is-active chrony; journalctl -b -u chrony')).toMatch(
      /^active\n.*Disabled control of system clock/s,
    );
  });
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
