import type Docker from 'dockerode';
import { unlessGone } from '../docker/api/refusals.ts';
import { agentRights } from '../docker/network/helper-settings.ts';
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
  const restarted = await helper?.restart({ t: 0 }).then(() => helper, unlessGone);
  if (restarted !== undefined) return restarted;
  const made = await docker.createContainer({
    name,
    Image: image,
    Labels: { ...labels },
    HostConfig: { ...agentRights(degrader), NetworkMode: `container:${owner.id}` },
  });
  await made.start().catch(async (error: unknown) => {
    // The owner has just exited. Remove the helper, because the next one needs its name.
    await made.remove({ force: true });
    throw error;
  });
  return made;
}
