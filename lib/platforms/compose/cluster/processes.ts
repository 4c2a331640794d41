import type Docker from 'dockerode';
import { exec } from '../../docker/api/exec.ts';
import { withoutNetwork } from '../../docker/api/no-network.ts';
import type { ProcessFiles } from '../../docker/machines/skewable.ts';
import type { ProjectService } from './service.ts';

export interface ProcessesOptions {
  readonly docker: Docker;
  /** The image built from images/machine. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

/** Other containers may share the processes' namespace. */
const LIST = `for folder in $(grep -ls "$0" /proc/[0-9]*/cgroup); do
  for file in status maps; do cat "\${folder%/*}/$file"; printf '\\0'; done
done 2> /dev/null`;

/** The main process of a service and its descendants. A helper reads them, because Blackstart may not be root. */
export async function processesOf(
  service: ProjectService,
  { docker, image, labels }: ProcessesOptions,
): Promise<readonly ProcessFiles[]> {
  const before = await service.state();
  if (!before.running) return [];
  const id = service.containerId();
  const helper = await docker.createContainer({
    Image: image,
    Labels: { ...labels },
    Entrypoint: ['sleep', 'infinity'],
    ...withoutNetwork({
      PidMode: `container:${id}`,
      CapAdd: ['SYS_PTRACE'],
      SecurityOpt: ['apparmor=unconfined'],
    }),
  });
  try {
    await helper.start();
    const texts = (await exec(docker, helper, ['sh', '-c', LIST, id])).output.split('\0');
    return withoutCommands(
      texts.flatMap((maps, index) => (index % 2 ? { status: texts[index - 1] ?? '', maps } : [])),
    );
  } catch (error) {
    const after = await service.state();
    if (after.running && after.pid === before.pid) throw error;
    return [];
  } finally {
    await helper.remove({ force: true });
  }
}

/** Health checks and steps have no parent in the container, like the main process, but a later number. */
function withoutCommands(all: readonly ProcessFiles[]): readonly ProcessFiles[] {
  const numberOf = (key: string, { status }: ProcessFiles): number =>
    Number(new RegExp(`^${key}:\\s*(\\d+)`, 'm').exec(status)?.[1]);
  const alive = all.filter(({ status }) => status !== '');
  const byPid = new Map(alive.map((one) => [numberOf('Pid', one), one]));
  const rootOf = (one: ProcessFiles): number => {
    const parent = byPid.get(numberOf('PPid', one));
    return parent === undefined ? numberOf('Pid', one) : rootOf(parent);
  };
  const main = Math.min(...alive.map(rootOf));
  return alive.filter((one) => rootOf(one) === main);
}
