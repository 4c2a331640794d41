import type {
  AttachedMachine,
  AttachedProject,
  AttachedService,
} from '../../core/cluster/attached-project.ts';
import { CLIENTS } from '../../core/cluster/network.ts';

/** A container of a Compose project, as Docker reports it. */
export interface FoundContainer extends Omit<AttachedService, 'name'> {
  /** Its service name in the Compose file, and its replica number. */
  readonly service: string;
  readonly number: string;
  /** Made by `docker compose run`, for one command. */
  readonly oneOff: boolean;
  /** `running`, `paused`, `exited` ... */
  readonly state: string;
  readonly networkMode: string;
  readonly networks: readonly string[];
}

/** Groups containers into machines. Containers that share a network namespace form one machine. */
export function groupIntoMachines(
  project: string,
  found: readonly FoundContainer[],
): AttachedProject {
  const ordered = found.toSorted(
    (one, other) =>
      one.service.localeCompare(other.service) || Number(one.number) - Number(other.number),
  );
  const running = ordered.filter((one) => reasonToLeave(one) === undefined);
  const hostOf = (one: FoundContainer): FoundContainer | undefined => {
    const host = named(joinedBy(one), running);
    return host === undefined || host === one ? undefined : (hostOf(host) ?? host);
  };
  const owners = running.filter((one) => hostOf(one) === undefined);
  const names = namesOf(owners);
  return {
    project,
    machines: owners.map((owner, index) => ({
      name: names[index] ?? owner.containerName,
      network: networkOf(owner),
      networks: networkOf(owner) === 'own' ? [...owner.networks] : [],
      services: [owner, ...running.filter((one) => hostOf(one) === owner)].map(serviceOf),
    })),
    leftAlone: ordered.flatMap((one) => {
      const because = reasonToLeave(one);
      return because === undefined ? [] : [{ name: one.containerName, because }];
    }),
  };
}

function reasonToLeave({ state, oneOff }: FoundContainer): string | undefined {
  if (oneOff) return 'it is a one-off container of docker compose run';
  return state === 'running' ? undefined : `it is not running (${state})`;
}

const JOINS = 'container:';

/**
 * The container whose network this one has joined. Docker may keep the name from the Compose file.
 */
const joinedBy = ({ networkMode }: FoundContainer): string | undefined =>
  networkMode.startsWith(JOINS) ? networkMode.slice(JOINS.length) : undefined;

/** Finds a container as Docker does (GetContainer): by id, name or id prefix. */
const named = (
  reference: string | undefined,
  all: readonly FoundContainer[],
): FoundContainer | undefined =>
  reference === undefined
    ? undefined
    : (all.find(({ container }) => container === reference) ??
      all.find(({ containerName }) => containerName === reference.replace(/^\//, '')) ??
      all.find(({ container }) => container.startsWith(reference)));

function networkOf({ networkMode, networks }: FoundContainer): AttachedMachine['network'] {
  if (networkMode === 'host') return 'host';
  if (networkMode.startsWith(JOINS)) return 'foreign';
  return networkMode === 'none' || networks.length === 0 ? 'none' : 'own';
}

/**
 * Names each machine after its service, plus its number if there are several replicas. If that name
 * clashes with another machine or with the clients, the container name is used.
 */
function namesOf(owners: readonly FoundContainer[]): readonly string[] {
  const wanted = owners.map(({ service, number }) => {
    const isAlone = owners.filter((other) => other.service === service).length === 1;
    return isAlone ? service : `${service}-${number}`;
  });
  return owners.map(({ containerName }, index) => {
    const name = wanted[index] ?? containerName;
    const isClear = wanted.filter((other) => other === name).length === 1 && name !== CLIENTS;
    return isClear ? name : containerName;
  });
}

const serviceOf = ({
  service,
  number: _number,
  oneOff: _oneOff,
  state: _state,
  networkMode: _mode,
  networks: _networks,
  ...kept
}: FoundContainer): AttachedService => ({ name: service, ...kept });
