import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { removeRun } from '../../../lib/platforms/docker/cleanup/leftovers.ts';
import { createNetwork } from '../../../lib/platforms/docker/network/create.ts';
import type { Ready } from '../../../lib/platforms/docker/setup/set-up.ts';

/** Containers as `docker run` creates them, on their own network. */
export interface PlainContainers extends AsyncDisposable {
  readonly docker: Ready['docker'];
  readonly image: string;
  /** Labels for any other resources that a baseline creates. */
  readonly labels: Readonly<Record<string, string>>;
  readonly network: string;
  readonly names: readonly string[];
}

/** Starts three containers. They have NET_ADMIN, which the baseline faults need. */
export async function plainContainers({ docker, images }: Ready): Promise<PlainContainers> {
  const { run, labels } = helperRun('bench');
  const image = images.get('machine') ?? '';
  await using unfinished = new AsyncDisposableStack();
  unfinished.defer(() => removeRun(docker, run));
  const { name: network } = await createNetwork({ docker, run, labels });
  const names = [1, 2, 3].map((number) => `blackstart-${run}-plain-${number}`);
  for (const name of names) {
    const HostConfig = { NetworkMode: network, CapAdd: ['NET_ADMIN'] };
    const made = await docker.createContainer({ name, Image: image, Labels: labels, HostConfig });
    await made.start();
  }
  const built = unfinished.move();
  return {
    docker,
    image,
    labels,
    network,
    names,
    [Symbol.asyncDispose]: () => built.disposeAsync(),
  };
}
