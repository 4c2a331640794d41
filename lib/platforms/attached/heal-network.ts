import type Docker from 'dockerode';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import { helperRun, labels } from '../docker/api/labels.ts';
import { unlessGone } from '../docker/api/refusals.ts';
import { removeRun } from '../docker/cleanup/leftovers.ts';
import { removeRules } from './remove-rules.ts';

/**
 * Removes all Blackstart rules, of any process, from the network of an attached container. It uses
 * a temporary helper container. A stopped container has no rules.
 */
export async function healNetwork(docker: Docker, container: string): Promise<void> {
  const short = container.slice(0, 12);
  const { run, labels: marks } = helperRun(`cure-${short}`);
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(() => removeRun(docker, run));
  const Image = await anyMachineImage(docker);
  try {
    const helper = await docker.createContainer({
      name: `blackstart-${run}`,
      Image,
      Labels: { ...marks, [labels.machine]: short },
      HostConfig: { NetworkMode: `container:${container}`, CapAdd: ['NET_ADMIN'] },
    });
    await helper.start();
    await removeRules(docker, helper);
  } catch (error) {
    if (!(await isRunning(docker, container))) return;
    throw error;
  }
}

async function isRunning(docker: Docker, container: string): Promise<boolean> {
  const info = await docker.getContainer(container).inspect().catch(unlessGone);
  return info?.State.Running === true;
}

/** Any version of the machine image will do, because all have nftables. */
async function anyMachineImage(docker: Docker): Promise<string> {
  const images = await docker
    .listImages({ filters: { reference: ['blackstart/machine'] } })
    .catch((cause: unknown) => {
      throw new HarnessError('ENGINE', `Docker could not list its images: ${messageOf(cause)}`, {
        hint: 'Run `blackstart doctor`.',
        cause,
      });
    });
  const [tag] = images.flatMap(({ RepoTags: tags }) => tags ?? []);
  if (tag !== undefined) return tag;
  throw new HarnessError('IMAGE', 'cannot remove the network rules: the machine image is missing', {
    hint: 'Build it, then clean again: blackstart prepare, blackstart clean.',
  });
}
