import { readdirSync, readlinkSync } from 'node:fs';
import type Docker from 'dockerode';
import { monotonicClock } from '../../core/async/clock.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import { addSecrets } from '../../core/text/known-secrets.ts';
import { secretsInVariables } from '../../core/text/masker.ts';
import { secretsIn } from '../../core/text/secrets.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';
import {
  ATTACHED_SYSTEM,
  type AttachedMachine,
  type AttachedService,
  NOTES_SERVICE,
} from '../../model/cluster/attached-project.ts';
import { listenersIn } from '../../model/cluster/listening-sockets.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { NetworkObserver } from '../../model/cluster/network.ts';
import type { LogLine } from '../../model/scenario/platform.ts';
import { type Following, followLogs, type OnLine } from '../docker/api/output.ts';
import { readIfThere } from '../docker/host/read-if-there.ts';
import { cgroupPaths, hasProcess, type Watched } from '../docker/machines/kernel-view.ts';
import { userService } from '../docker/machines/user-service.ts';
import type { AddressBook } from './address-book.ts';
import type { HelperOptions } from './network.ts';
import { type AttachedNetwork, attachedNetwork } from './network.ts';
import { restore } from './restore.ts';

export interface AttachedMachineOptions {
  readonly docker: Docker;
  readonly found: AttachedMachine;
  readonly helper: HelperOptions;
  readonly book: AddressBook;
  readonly onLog: (line: LogLine) => void;
  /** Called when its address has changed. */
  readonly moved: () => void;
}

/** An attached machine, which is restored and released at the end. */
export interface BorrowedMachine extends Machine {
  /** Joins its network and finds its listening ports, without changing anything. */
  join(): Promise<void>;
  /** Applies its active network rules again. */
  renew(): Promise<void>;
  /** Removes all rules and restores its containers to their original state. */
  letGo(): Promise<void>;
}

/** The address of a container that uses the host's network. */
const THIS_HOST = '127.0.0.1';

/** A machine made of an attached container and the containers that share its network. */
export function attachedMachine(options: AttachedMachineOptions): BorrowedMachine {
  const { docker, found, book, onLog, moved } = options;
  const { name } = found;
  const note = (line: string) => onLog({ machine: name, service: NOTES_SERVICE, line });
  const network = networkOf(options, note);
  const address = () => (found.network === 'host' ? THIS_HOST : book.addressOf(name));
  /** The listening ports of its network namespace, from any of its containers. */
  let listening: readonly number[] = [];

  const services = found.services.map((own, index) => {
    let pid = 0;
    let port: number | undefined;
    const isOwner = index === 0 && network !== undefined;
    const logs = followAcrossRestarts(docker, own, (line, happened) =>
      onLog({ machine: name, service: own.name, line, happened }),
    );
    return userService({
      docker,
      machine: name,
      system: ATTACHED_SYSTEM,
      found: own,
      ownsNetwork: isOwner,
      address,
      port: () => {
        const isAlone = found.services.length === 1;
        port ??= clientPort(own, listeningPorts({ container: own.container, pid }), {
          ofNetwork: listening,
          isAlone,
        });
        return port;
      },
      seen: (info) => {
        pid = info.State.Pid;
        logs.seen(info);
        if (!isOwner) return;
        const isNews = book.note(name, placesIn(info));
        network.lives(info.State.Running ? info.State.StartedAt : undefined);
        if (isNews) moved();
      },
      started: async () => network?.settled(),
    });
  });
  return {
    name,
    get address() {
      return address();
    },
    services,
    network,
    observer: network?.observer ?? nowhere(name),
    join: async () => {
      for (const service of services) await service.state();
      listening = (await network?.listening()) ?? [];
    },
    renew: async () => network?.renew(),
    letGo: async () => {
      const failures: unknown[] = [];
      await network?.leave().catch((error: unknown) => failures.push(error));
      // The owner of the network comes first, before the containers that joined it.
      for (const own of found.services) {
        const done = await restore(docker, own).catch((error: unknown) => {
          failures.push(error);
          return [];
        });
        for (const what of done) note(`${own.name}: ${what}`);
      }
      if (failures.length > 0) throw notRestoredError(name, failures);
    },
  };
}

/** Undefined for a namespace of the host or of a foreign container, which must get no rules. */
function networkOf(
  { docker, found, helper, book }: AttachedMachineOptions,
  note: (line: string) => void,
): AttachedNetwork | undefined {
  const [owner] = found.services;
  if (found.network !== 'own' || owner === undefined) return undefined;
  const container = docker.getContainer(owner.container);
  return attachedNetwork({
    docker,
    machine: found.name,
    owner: container,
    helper,
    book,
    note,
  });
}

const placesIn = ({ NetworkSettings }: Docker.ContainerInspectInfo) =>
  Object.entries(NetworkSettings.Networks).flatMap(
    ([network, { IPAddress, GlobalIPv6Address, MacAddress }]) =>
      [IPAddress, GlobalIPv6Address]
        .filter((address) => address !== '' && address !== undefined)
        .map((address) => ({ network, address, mac: MacAddress || undefined })),
  );

/** An observer that shares no network with any other and receives nothing. */
const nowhere = (name: string): NetworkObserver => ({
  name,
  address: '',
  meets: () => false,
  send: async () => undefined,
  heard: async () => [],
});

const notRestoredError = (machine: string, failures: readonly unknown[]): HarnessError =>
  new HarnessError(
    'NOT_AS_FOUND',
    `${machine} could not be restored to its original state: ${failures.map(messageOf).join('; ')}`,
    { hint: 'See docker ps -a. Restarting a container removes any rules that are left in it.' },
  );

interface OfNetwork {
  /** The listening ports of its network namespace. */
  readonly ofNetwork: readonly number[];
  /** Whether it is the only container in that namespace. */
  readonly isAlone: boolean;
}

/**
 * The port that clients of a service use: the lowest that it both declares and listens on, or else
 * the lowest that it listens on. Undefined if it is not known to listen; declaring is not enough.
 *
 * @param own the ports that it listens on itself; undefined if this user may not see them
 */
export function clientPort(
  { ports: declared }: Pick<AttachedService, 'ports'>,
  own: readonly number[] | undefined,
  { ofNetwork, isAlone }: OfNetwork,
): number | undefined {
  const listening = own ?? ofNetwork;
  const both = declared.find((port) => listening.includes(port));
  return both ?? (own !== undefined || isAlone ? listening[0] : undefined);
}

/** Follows a container's log from now on, across restarts. */
function followAcrossRestarts(
  docker: Docker,
  found: AttachedService,
  onLine: OnLine,
): { readonly seen: (info: Docker.ContainerInspectInfo) => void } {
  const container = docker.getContainer(found.container);
  let following: Promise<Following | undefined> | undefined;
  let since = monotonicClock.wallTime() / 1_000;
  const follow = (): Promise<Following | undefined> =>
    followLogs({ docker, container, since, onLine, terminal: found.terminal }).catch(
      (error: unknown) => {
        onLine(`(its log can't be followed: ${messageOf(error)})`);
        return undefined;
      },
    );
  return {
    seen: ({ State: state, Config: config }) => {
      if (!state.Running || following !== undefined) return;
      addSecrets(secretsOf(config));
      following = follow();
      void following.then(async (one) => {
        await one?.ended;
        since = monotonicClock.wallTime() / 1_000;
        // If following failed, do not try again.
        if (one !== undefined) following = undefined;
      });
    },
  };
}

const secretsOf = ({ Env, Cmd }: Docker.ContainerInspectInfo['Config']): readonly string[] => [
  ...secretsInVariables(
    (Env ?? []).map((one) => [one.replace(/=.*/s, ''), one.slice(one.indexOf('=') + 1)]),
  ),
  ...secretsIn((Cmd ?? []).map(shellQuote).join(' ')),
];

/**
 * The TCP ports that a container's processes listen on, except on loopback. Undefined if this user
 * may not see them.
 */
function listeningPorts(watched: Watched): readonly number[] | undefined {
  if (!hasProcess(watched)) return undefined;
  const own = socketsOf(watched);
  if (own === undefined) return undefined;
  const ports = ['tcp', 'tcp6'].flatMap((name) =>
    listenersIn(readIfThere(`/proc/${watched.pid}/net/${name}`) ?? '')
      .filter(({ isLocal, inode }) => !isLocal && own.has(inode))
      .map(({ port }) => port),
  );
  return [...new Set(ports)].toSorted((one, other) => one - other);
}

/** Inodes of the sockets that its processes hold. */
function socketsOf(watched: Watched): ReadonlySet<string> | undefined {
  const listed = cgroupPaths(watched, 'pids').map((folder) =>
    readIfThere(`${folder}/cgroup.procs`),
  );
  const pids =
    listed
      .find((text) => text !== undefined && text !== '')
      ?.trim()
      .split('\n') ?? [];
  try {
    const targets = pids.flatMap((pid) =>
      readdirSync(`/proc/${pid}/fd`).map((fd) => linkAt(`/proc/${pid}/fd/${fd}`)),
    );
    return new Set(targets.flatMap((target) => target?.match(/^socket:\[(\d+)\]$/)?.[1] ?? []));
  } catch {
    return undefined;
  }
}

/** Undefined if the descriptor was closed meanwhile. */
function linkAt(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
