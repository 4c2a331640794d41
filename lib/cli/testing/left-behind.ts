import { readdirSync } from 'node:fs';
import type Docker from 'dockerode';
import { labels } from '../../platforms/docker/api/labels.ts';
import { ownerState, thisProcess } from '../../platforms/docker/api/owner.ts';
import { ownedLoops } from '../../platforms/docker/cleanup/loop-devices.ts';
import { readIfThere } from '../../platforms/docker/host/read-if-there.ts';

interface Resource {
  readonly what: string;
  /** The owner from its label. Empty if that can no longer be determined. */
  readonly owner: string;
}

/**
 * For tests: everything of Blackstart on this host that no other living process owns. Call it when
 * the runs of this process have ended. It deliberately searches in more ways than the clean-up does:
 * by name and image, in the mounts of every process, and among the running programs.
 */
export async function leftBehind(docker: Docker): Promise<readonly string[]> {
  // A search is not atomic. It also finds what another run removes just before its process ends.
  const [first, second] = [await search(docker), await search(docker)];
  return [...first.intersection(second)];
}

async function search(docker: Docker): Promise<ReadonlySet<string>> {
  // Other runs start and end meanwhile, so read the owners both before and after the search.
  const before = await labelledResources(docker);
  const [loops, mounted, running] = [ownedLoops(), mounts(), programs()];
  const labelled = [...before, ...(await labelledResources(docker))];
  const owners = new Map(labelled.map(({ run, owner }) => [run, owner]));
  const ownerOf = (run: string | undefined) => owners.get(run ?? '') ?? '';
  const ownerIn = (cgroup: string) => labelled.find(({ id }) => cgroup.includes(id))?.owner;
  const runs = [...owners.keys()].filter((run) => run !== '');
  const runOfMount = (line: string) =>
    loops.find(({ number }) => line.startsWith(`/dev/loop${number} `))?.run ??
    runs.find((run) => line.includes(`blackstart-${run}-`));
  const things: readonly Resource[] = [
    ...labelled,
    ...loops.map(({ number, file, run }) => ({
      what: `loop${number} on ${file}`,
      owner: ownerOf(run),
    })),
    ...mounted.map(({ line, cgroup }) => ({
      what: `mount ${line}`,
      owner: ownerIn(cgroup) ?? ownerOf(runOfMount(line)),
    })),
    ...running.map(({ name, cgroup }) => ({
      what: `process ${name}`,
      owner: ownerIn(cgroup) ?? '',
    })),
  ];
  const self = thisProcess();
  const left = things.filter(({ owner }) => owner === self || ownerState(owner) !== 'alive');
  return new Set(left.map(({ what }) => what));
}

interface Labelled extends Resource {
  readonly id: string;
  readonly run: string;
}

async function labelledResources(docker: Docker): Promise<readonly Labelled[]> {
  const [containers, networks, { Volumes: volumes }] = await Promise.all([
    docker.listContainers({ all: true }),
    docker.listNetworks(),
    docker.listVolumes(),
  ]);
  const thing = (kind: string, id: string, name: string, marks: Record<string, string> | null) => ({
    id,
    what: `${kind} ${name}`,
    run: marks?.[labels.run] ?? '',
    owner: marks?.[labels.owner] ?? '',
  });
  return [
    ...containers.map(({ Id, Names, Image, Labels }) =>
      thing('container', Id, `${Names[0]} of ${Image}`, Labels),
    ),
    ...networks.map(({ Id, Name, Labels = {} }) => thing('network', Id, Name, Labels)),
    ...volumes.map(({ Name, Labels }) => thing('volume', Name, Name, Labels)),
  ].filter(({ what, run }) => run !== '' || / (\/?blackstart-|blackstart\/)/.test(what));
}

/** Mounts in the namespace of any process, including that of the Docker daemon. */
const mounts = (): readonly { readonly line: string; readonly cgroup: string }[] =>
  processes().flatMap(({ cgroup, folder }) =>
    (readIfThere(`${folder}/mounts`) ?? '')
      .split('\n')
      .filter((line) => /blackstart-|^\/dev\/loop\d{4,} |^dial-disk /.test(line))
      .map((line) => ({ line, cgroup })),
  );

/** Running programs of images/machine that have a unique name. */
const programs = (): readonly { readonly name: string; readonly cgroup: string }[] =>
  processes()
    .map(({ folder, cgroup }) => ({
      name: readIfThere(`${folder}/comm`)?.trim() ?? '',
      cgroup,
    }))
    .filter(({ name }) => name === 'dial-disk' || name === 'wire');

/** All processes with their control groups. A container's control group contains its id. */
const processes = (): readonly { readonly folder: string; readonly cgroup: string }[] =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => ({
      folder: `/proc/${pid}`,
      cgroup: readIfThere(`/proc/${pid}/cgroup`) ?? '',
    }));
