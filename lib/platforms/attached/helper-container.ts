import type Docker from 'dockerode';
import { statusOf } from '../docker/api/refusals.ts';
import type { LinkDegrader } from '../docker/network/machine-network.ts';

/** Our helper container, which joins the network of an attached container. */
export interface HelperOptions {
  readonly image: string;
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly degrader: LinkDegrader;
}

/** Creates or restarts the helper. A restarted helper joins the owner's current namespace. */
export async function joinHelper(
  docker: Docker,
  owner: Docker.Container,
  { image, name, labels, degrader }: HelperOptions,
  helper: Docker.Container | undefined,
): Promise<Docker.Container> {
  if (helper !== undefined) {
    const isThere = await helper.restart({ t: 0 }).then(
      () => true,
      (error: unknown) => unlessGone(error),
    );
    if (isThere) return helper;
  }
  const made = await docker.createContainer({
    name,
    Image: image,
    Labels: { ...labels },
    HostConfig: {
      NetworkMode: `container:${owner.id}`,
      CapAdd: ['NET_ADMIN', 'NET_RAW', 'SYS_NICE'],
      Devices:
        degrader === 'wire'
          ? [
              {
                PathOnHost: '/dev/net/tun',
                PathInContainer: '/dev/net/tun',
                CgroupPermissions: 'rwm',
              },
            ]
          : [],
    },
  });
  await made.start().catch(async (error: unknown) => {
    // The owner has just exited. Remove the helper, because the next one needs its name.
    await made.remove({ force: true });
    throw error;
  });
  return made;
}

/** The helper may have been removed from outside. */
function unlessGone(error: unknown): false {
  if (statusOf(error) === 404) return false;
  throw error;
}
