import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { runProgram } from '../../../core/run-program.ts';
import { saveImages } from '../../../platforms/docker/images/archive.ts';
import type { HostContainer, HostContainers } from './host-containers.ts';

export interface TestCluster {
  readonly node: HostContainer;
  /** Has kubectl in its PATH, and a kubeconfig with only this cluster. */
  readonly env: Readonly<Record<string, string>>;
}

const PAUSE = 'blackstart/pause:test';

/** Starts a real Kubernetes of one node, whose pods can use this image. */
export async function startKubernetes(
  containers: HostContainers,
  { image, folder }: { readonly image: string; readonly folder: string },
): Promise<TestCluster> {
  const { docker, base } = containers.ready;
  const node = await containers.start('node', await containers.build('kubernetes-node'));
  await runProgram('docker', ['build', '--tag', PAUSE, '-'], {
    input: `FROM ${base.tag}\nENTRYPOINT ["sleep", "infinity"]`,
  });
  const [archive, programs, kubeconfig] = [
    join(folder, 'pods.tar'),
    join(folder, 'bin'),
    join(folder, 'kubeconfig'),
  ];
  await saveImages(docker, [PAUSE, image], archive);
  await runProgram('docker', ['cp', archive, `${node.id}:/opt/pods.tar`]);
  rmSync(archive);
  await node.run('start-node');
  writeFileSync(kubeconfig, await node.run('cat $KUBECONFIG'));
  mkdirSync(programs);
  await runProgram('docker', ['cp', `${node.id}:/opt/kubernetes/bin/kubectl`, programs]);
  return {
    node,
    env: {
      KUBECONFIG: kubeconfig,
      KUBECACHEDIR: join(folder, 'cache'),
      PATH: `${programs}${delimiter}${process.env['PATH']}`,
    },
  };
}
