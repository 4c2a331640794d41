import type Docker from 'dockerode';
import {
  ATTACHED_SYSTEM,
  type AttachedMachine,
  NOTES_SERVICE,
} from '../../core/cluster/attached-project.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import type { NetworkObserver } from '../../core/cluster/network.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import type { LogLine } from '../../core/model/platform.ts';
import { userService } from '../docker/machines/user-service.ts';
import type { AddressBook } from './address-book.ts';
import { clientPort } from './client-port.ts';
import { followAcrossRestarts } from './follow-logs.ts';
import type { HelperOptions } from './helper-container.ts';
import { listeningPorts } from './listening-ports.ts';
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
    const logs = followAcrossRestarts(docker, own, (line) =>
      onLog({ machine: name, service: own.name, line }),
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
