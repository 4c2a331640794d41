import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import { harnessAddress } from '../../../model/cluster/addresses.ts';
import type { StartClient } from '../../../model/cluster/machine.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import type { BringIn } from '../../../model/cluster/roster.ts';
import { awaitStartup } from '../../../model/cluster/service-startup.ts';
import type { Inspector } from '../../../model/deployment/inspector.ts';
import { isHeldBack, type PlannedContainer, pathOf } from '../../../model/deployment/plan.ts';
import type { ProvisionOptions } from '../../../model/scenario/platform.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { findRestarts, watchContainers } from '../../docker/api/container-state.ts';
import { exec, startClientProcess } from '../../docker/api/exec.ts';
import { labels } from '../../docker/api/labels.ts';
import { BUSYBOX } from '../../docker/api/tools.ts';
import { startBmcs } from '../../docker/bmc/bmcs.ts';
import { fencingGapAmong, type PossibleNode } from '../../docker/bmc/fence-devices.ts';
import { writesOffDisk } from '../../docker/disks/data-folders.ts';
import type { BuiltCluster } from '../../docker/docker-platform.ts';
import { reach } from '../../docker/network/tcp.ts';
import { gatewayStarter } from '../../docker/private-network/gateways.ts';
import { type Inspected, inspectContainers } from '../../docker/private-network/inspector.ts';
import { revisionIn } from '../project/plan.ts';
import { declaredPorts, isAwaitedJob, serviceIn, unescaped } from '../project/project.ts';
import { projectForRun } from '../project/rewrite.ts';
import { copiedFilesOf } from '../project/storage.ts';
import { type ApplyOptions, applyPart } from './apply/apply.ts';
import { keepOnlyNamesOf } from './apply/up.ts';
import { type ContainerLog, containerLog } from './container-log.ts';
import { buildHardware, type Hardware, type HardwareOptions } from './hardware.ts';
import { projectMachine } from './machine.ts';
import { type ComposeCall, runCompose } from './program.ts';
import { runScript } from './script/run-script.ts';
import { type ProjectService, projectService } from './service.ts';
import { composeUp, UP } from './up.ts';

export interface ProjectClusterOptions
  extends HardwareOptions,
    Pick<ProvisionOptions, 'progress' | 'signal' | 'onLog' | 'onRestart'> {
  readonly topology: Topology;
  readonly imageOf: (name: string) => string;
  readonly imagesOf: ApplyOptions['imagesOf'];
  readonly isHostBusy?: (() => boolean) | undefined;
  /** Called with the id of each container, and its name as `machine/service`. */
  readonly onContainer: (id: string, name: string) => void;
}

/** A container of the project, with what the topology says about it. */
interface Member {
  readonly planned: PlannedContainer;
  readonly machine: string;
  readonly name: string;
  readonly container: Docker.Container;
  readonly log: ContainerLog;
  readonly system: string;
  /** Undefined unless it is a node or a proxy of a system. */
  readonly port: number | undefined;
  readonly mayFinish: boolean;
  readonly holdsUpOthers: boolean;
}

/** Builds machines for a user's Compose project, and lets Compose start it on them. */
export async function startProject(
  options: ProjectClusterOptions,
  cleanUp: AsyncDisposableStack,
): Promise<BuiltCluster> {
  const { run, plan, topology, progress, signal, isHostBusy } = options;
  const hardware = await buildHardware(options, cleanUp);
  const bmcs = await startBmcs({ ...options, networks: hardware.networks }, cleanUp);
  await keepOnlyNamesOf(revisionIn(plan).plan, hardware);
  signal?.throwIfAborted();
  const members = plan.containers.map((planned) => memberOf(planned, hardware, options));
  const services = new Map<Member, ProjectService>();
  cleanUp.use(await watchMembers(members, services, hardware, options));
  progress('starting the project with Compose');
  const call = { plan, project: projectForRun(plan, hardware.placeOf), name: `blackstart-${run}` };
  const isStarted = ({ planned }: Member): boolean => !isHeldBack(planned, plan);
  let areLayersOnDisk = true;
  await composeUp({
    ...call,
    containers: members.filter(isStarted),
    progress,
    signal,
    isHostBusy,
    onCreated: async () => {
      const moves = topology.machines.map(({ name }) =>
        hardware
          .partsOf(name)
          .disk.takeLayers(members.flatMap((one) => (one.machine === name ? one.container : []))),
      );
      areLayersOnDisk = !(await allAfterSettled(moves)).includes(false);
    },
  });
  const targets = members.filter(({ machine }) => machine !== CLIENTS);
  await allAfterSettled(
    targets.map(async (member) => {
      services.set(member, await serviceOf(member, hardware, { ...options, services }));
    }),
  );
  const notes: string[] = [];
  const inspector: Inspector = {
    ...inspectContainers(
      targets.map((member) => inspected(member, hardware, options)),
      options,
    ),
    forward: hardware.networks.networkSwitch.forward,
    runScript: async (script) => {
      notes.push(...(await runScript(script, { ...options, targets: targets.filter(isStarted) })));
    },
  };
  if (plan.afterUp !== undefined) {
    const nodes = [...services.values()].filter(({ name }) => plan.storesData.includes(name));
    await allAfterSettled(nodes.map((one) => awaitStartup(one, { clock: monotonicClock, signal })));
    await inspector.runScript(plan.afterUp);
  }
  const startClient = clientStarter(members, options);
  const startGateway = gatewayStarter(hardware.networks.networkSwitch, options);
  const machines = topology.machines.map(({ name }) => {
    const own = members.filter(({ machine }) => machine === name);
    return projectMachine({
      name,
      hardware,
      startClient,
      startGateway,
      bmc: bmcs.of(name),
      address: addressOf(own[0]?.planned, hardware, options),
      services: own.flatMap((member) => services.get(member) ?? []),
      helpers: options,
      hasSkewableClock: options.needs.has('skewable-clock'),
      missingData: async (fault) => {
        const checks = own.map(async (member) => {
          const service = services.get(member);
          const isNode = plan.storesData.includes(member.name);
          const folders = [
            ...(isNode && !areLayersOnDisk ? ['/'] : []),
            ...hardware
              .sharedMountsOf(member.planned)
              .filter((one) => fault !== 'wipe' || mayHaveData(one, member.planned)),
          ];
          if (service === undefined || folders.length === 0) return [];
          const { State: state } = await member.container.inspect();
          if (state.Status !== 'running') return [];
          return writesOffDisk(service, { folders, busybox: BUSYBOX });
        });
        return (await allAfterSettled(checks)).flat();
      },
    });
  });
  const bringIn = bringInWith(call, services);
  const places = [...services].map(([member, service]) => ({ ...member, service }));
  const apply = applyPart(places, { ...options, hardware, name: call.name });
  const fencingGap = () => fencingGapAmong(possibleNodes(targets, options.docker), plan);
  const { clients } = hardware.networks;
  return { machines, inspector, notes, bringIn, apply, fencingGap, clients };
}

const possibleNodes = (members: readonly Member[], docker: Docker): readonly PossibleNode[] =>
  members.map(({ machine, container }) => ({
    machine,
    exec: (command) => exec(docker, container, command, { user: '0' }),
  }));

/**
 * Whether a shared folder may hold a service's data. If the user has named the data folders, any other folder may hold
 * a backup, which is meant to survive a wipe.
 */
const mayHaveData = (folder: string, { dataFolders }: PlannedContainer): boolean =>
  dataFolders.length === 0 ||
  dataFolders.some((one) => isWithin(one, folder) || isWithin(folder, one));

/** Without `--no-deps`, Compose would also start a dependency that a fault keeps down, or that is retired. */
const bringInWith =
  (call: ComposeCall, services: ReadonlyMap<Member, ProjectService>): BringIn =>
  async (names, signal) => {
    const own = [...services].flatMap(([{ planned }, one]) =>
      names.includes(pathOf(planned)) ? one : [],
    );
    for (const service of own) service.onStart();
    const output = await runCompose([...UP, '--no-deps', ...own.map(({ name }) => name)], {
      ...call,
      signal,
    });
    return output && `Compose could not start it: ${output.split('\n').at(-1)}`;
  };

function watchMembers(
  members: readonly Member[],
  services: ReadonlyMap<Member, ProjectService>,
  { placeOf }: Hardware,
  { docker, run, onRestart }: ProjectClusterOptions,
): Promise<Disposable> {
  const byName = new Map(members.map((one) => [placeOf(one.planned).name, one]));
  const noteRestart = findRestarts((name, exit) => {
    const member = byName.get(name);
    // `up` runs a finished job again.
    if (member !== undefined && !services.get(member)?.isFinished())
      onRestart?.({ machine: member.machine, service: member.name, ...exit });
  });
  return watchContainers(docker, { label: [`${labels.run}=${run}`] }, (name, event) => {
    const member = byName.get(name);
    if (member === undefined) return;
    member.log.onEvent(event);
    noteRestart(name, event);
    if (event.action === 'die') services.get(member)?.exited(event.exitCode);
  });
}

function memberOf(
  planned: PlannedContainer,
  hardware: Hardware,
  options: ProjectClusterOptions,
): Member {
  const { docker, plan, topology, onLog } = options;
  const { id: name, machine } = planned;
  const container = docker.getContainer(hardware.placeOf(planned).name);
  const { system = '', port = 0 } =
    topology.machines.flatMap(({ services }) => services).find((one) => one.name === name) ?? {};
  const log = containerLog({
    docker,
    container,
    mask: plan.mask,
    terminal: serviceIn(plan.project, planned.service)['tty'] === true,
    onLine: (line, happened) => onLog({ machine, service: name, line, happened }),
  });
  return {
    planned,
    machine,
    name,
    container,
    log,
    system,
    port: port || undefined,
    mayFinish: !plan.storesData.includes(name) && port === 0,
    holdsUpOthers: isAwaitedJob(plan.project, planned.service),
  };
}

function inspected(
  { planned: { id, service, machine, namespace }, container }: Member,
  hardware: Hardware,
  { plan, images }: ProjectClusterOptions,
): Inspected {
  const own = hardware.partsOf(machine).namespaces.find(({ planned }) => planned.id === namespace);
  if (own === undefined) throw new RangeError(`${id} has no network namespace`);
  return {
    id,
    container,
    agent: own.agent,
    sharesNetwork: plan.containers.filter((one) => one.namespace === namespace).length > 1,
    declaredPorts: [
      ...declaredPorts(serviceIn(plan.project, service)),
      ...(images.get(service)?.ports ?? []),
    ],
  };
}

async function serviceOf(
  member: Member,
  hardware: Hardware,
  options: ProjectClusterOptions & { readonly services: ReadonlyMap<Member, ProjectService> },
): Promise<ProjectService> {
  const { docker, plan, services, onContainer } = options;
  const { planned, machine, name } = member;
  const address = addressOf(planned, hardware, options);
  const { sharesNetwork, declaredPorts: declared } = inspected(member, hardware, options);
  // In a shared namespace, a port that accepts connections may be another container's.
  const port = member.port ?? (sharesNetwork ? undefined : await firstListening(address, declared));
  const { depends_on: needed = {} } = serviceIn(plan.project, planned.service);
  const operatorsTurn = () =>
    untilDependenciesRun(
      [...services].flatMap(([other, service]) => {
        const condition = needed[other.planned.service]?.condition;
        return condition === undefined ? [] : { service, condition };
      }),
    );
  const info = await member.container.inspect();
  onContainer(info.Id, `${machine}/${name}`);
  return projectService({
    ...member,
    docker,
    info,
    namespace: hardware.placeOf(planned).namespace,
    disk: hardware.partsOf(machine).disk,
    copiedFiles: copiedFilesOf(plan.project, planned.service),
    mask: plan.mask,
    onContainer: (id) => onContainer(id, `${machine}/${name}`),
    address,
    port,
    operatorsTurn: plan.operatorStarts?.includes(name) ? operatorsTurn : undefined,
    isPortGuessed: member.port === undefined,
  });
}

const CONNECTS_WITHIN_MS = 500;

async function firstListening(
  address: string,
  ports: readonly number[],
): Promise<number | undefined> {
  const results = await Promise.all(
    ports.map((port) => reach({ address, port }, { withinMs: CONNECTS_WITHIN_MS })),
  );
  return ports[results.indexOf('accepts')];
}

/** A container without a network gets the switch's address, at which nothing listens. */
function addressOf(
  planned: PlannedContainer | undefined,
  { networks: { networkSwitch } }: Hardware,
  { plan }: ProjectClusterOptions,
): string {
  const own = plan.namespaces.find(({ id }) => id === planned?.namespace)?.interfaces[0]?.address;
  return own === undefined
    ? networkSwitch.address
    : harnessAddress(networkSwitch.address, plan.reachable, own);
}

const clientStarter =
  (
    members: readonly Member[],
    { docker, plan, images, onLog }: ProjectClusterOptions,
  ): StartClient =>
  (service, onLine, environment) => {
    const member = members.find(({ planned }) => planned.service === service);
    const image = images.get(service);
    if (member === undefined || image === undefined)
      throw new RangeError(`${service} is not a client`);
    const { entrypoint, command } = serviceIn(plan.project, service);
    return startClientProcess({
      docker,
      container: member.container,
      onLine,
      environment,
      command: [
        ...(entrypoint?.map(unescaped) ?? [image.programs.Entrypoint ?? []].flat()),
        // As in Docker, another entry point also drops the image's command.
        ...(command?.map(unescaped) ?? (entrypoint ? [] : (image.programs.Cmd ?? []))),
      ],
      onLog: (line) => onLog({ machine: CLIENTS, service, line }),
    });
  };

/** A service that another one names in `depends_on`. */
interface Dependency {
  readonly service: Pick<ProjectService, 'bootStage'>;
  readonly condition: string;
}

/** Machines that get their power together have mounted their disks within this time. */
const POWER_WITHIN_MS = 5_000;
const READY_WITHIN_MS = 60_000;
const POLL_MS = 200;

/**
 * Waits as `docker compose up` would, before it starts a service after a boot. The wait ends for a
 * dependency that stays off or does not become healthy: what the service does then is a result.
 */
async function untilDependenciesRun(all: readonly Dependency[]): Promise<void> {
  const beganAt = monotonicClock.now();
  await allAfterSettled(
    all.map(async ({ service, condition }) => {
      const patienceMs = {
        off: POWER_WITHIN_MS,
        waiting: READY_WITHIN_MS,
        starting: condition === 'service_healthy' ? READY_WITHIN_MS : 0,
        over: 0,
      };
      while (monotonicClock.now() - beganAt < patienceMs[await service.bootStage()])
        await monotonicClock.sleep(POLL_MS);
    }),
  );
}
