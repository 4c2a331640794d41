import { messageOf } from '../../../lib/core/errors/errors.ts';
import { exec } from '../../../lib/platforms/docker/api/exec.ts';
import { nftCommands, tableOf } from '../../../lib/platforms/docker/network/nft-rules.ts';
import { wallTimeOf } from '../faults/heartbeats.ts';
import type { PlainContainers } from './containers.ts';

/** A baseline: a way to inject a fault into a container with Docker alone. */
export type Baseline = SelfTimedBaseline | HeartbeatBaseline;

interface BaselineBase {
  readonly name: string;
  heal(plain: PlainContainers, container: string): Promise<void>;
}

/** The injection returns the wall time (ms) at which it took effect. */
export interface SelfTimedBaseline extends BaselineBase {
  readonly tells: 'itself';
  harm(plain: PlainContainers, container: string): Promise<number>;
}

/** The time of the effect is the last heartbeat from the container. */
export interface HeartbeatBaseline extends BaselineBase {
  readonly tells: 'last beat';
  harm(plain: PlainContainers, container: string): Promise<unknown>;
}

const rule = { kind: 'silence' } as const;
const table = tableOf('plain', rule);
const target = `${table.family} ${table.name}`;
/** Applies the same rule as on our machines, and prints when it took effect. */
const APPLY = ['bash', '-c', `nft '${nftCommands(table, rule, new Map())}' && echo $EPOCHREALTIME`];

async function liftRule({ docker }: PlainContainers, container: string): Promise<void> {
  const lift = ['nft', `delete table ${target}`];
  const { exitCode, output } = await exec(docker, docker.getContainer(container), lift);
  if (exitCode !== 0) throw new Error(`the rule could not be removed: ${output.trim()}`);
}

export const dockerExec: Baseline = {
  name: 'docker exec',
  tells: 'itself',
  harm: async ({ docker }, container) => {
    const { output } = await exec(docker, docker.getContainer(container), APPLY);
    return wallTimeOf(output);
  },
  heal: liftRule,
};

export const sidecar: Baseline = {
  name: 'a sidecar container',
  tells: 'itself',
  harm: async ({ docker, image, labels }, container) => {
    const made = await docker.createContainer({
      Image: image,
      Cmd: APPLY,
      Labels: labels,
      HostConfig: { NetworkMode: `container:${container}`, CapAdd: ['NET_ADMIN'] },
    });
    await made.start();
    await made.wait();
    const output = await made.logs({ stdout: true, stderr: true });
    await made.remove();
    return wallTimeOf(output.toString());
  },
  heal: liftRule,
};

export const networkDisconnect: Baseline = {
  name: 'docker network disconnect',
  tells: 'last beat',
  harm: ({ docker, network }, container) =>
    docker.getNetwork(network).disconnect({ Container: container }),
  heal: ({ docker, network }, container) =>
    docker.getNetwork(network).connect({ Container: container }),
};

export const dockerKill: Baseline = {
  name: 'docker kill',
  tells: 'last beat',
  harm: ({ docker }, container) => docker.getContainer(container).kill({ signal: 'SIGKILL' }),
  heal: async ({ docker }, container) => {
    await docker.getContainer(container).wait();
    await docker.getContainer(container).start();
  },
};

const FREEZES = 5;

export const dockerPause: Baseline = {
  name: 'docker pause',
  tells: 'last beat',
  // The kernel may refuse to freeze processes that are just starting, so this retries.
  harm: async ({ docker }, container) => {
    for (let left = FREEZES; left > 0; left -= 1) {
      const failure = await docker
        .getContainer(container)
        .pause()
        .then(() => undefined, messageOf);
      if (failure === undefined) return;
      if (left === 1 || !failure.includes('unable to freeze')) throw new Error(failure);
    }
  },
  heal: ({ docker }, container) => docker.getContainer(container).unpause(),
};
