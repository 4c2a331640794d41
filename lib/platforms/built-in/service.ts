import type Docker from 'dockerode';
import type { Clock } from '../../core/async/clock.ts';
import { within, withTimeout } from '../../core/async/within.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import type { PowerOnOptions } from '../../model/cluster/machine.ts';
import {
  KILLED_AT_STOP,
  type Service,
  type ServiceState,
  type StartChanges,
} from '../../model/cluster/service.ts';
import { imageOfVersion, versionIn } from '../../model/cluster/versions.ts';
import type { LogLine } from '../../model/scenario/platform.ts';
import { serviceStateOf } from '../docker/api/container-state.ts';
import { imageSwitch } from '../docker/api/image-switch.ts';
import { type Following, followLogs, type OnLine } from '../docker/api/output.ts';
import { unlessAlready, unlessEnded } from '../docker/api/refusals.ts';
import { runUserCommand, runWithoutFiles } from '../docker/api/user-command.ts';
import type { PoweredDisk } from '../docker/disks/disk.ts';
import { containerControl } from '../docker/machines/container-control.ts';
import { cpuShare, watchPulse } from '../docker/machines/heartbeat.ts';
import { watchFreezer } from '../docker/machines/kernel-view.ts';
import { giveWay, limit, memoryLimitMiB, sharesOf } from '../docker/machines/limits.ts';
import { reach, watchDeath } from '../docker/network/tcp.ts';
import {
  type ServiceContainerOptions,
  startServiceContainer,
  type Variation,
} from './service-container.ts';

export interface DockerServiceOptions extends ServiceContainerOptions {
  readonly clock: Clock;
  readonly onLog: (line: LogLine) => void;
  /** Called with the id of its container once that is created. */
  readonly onContainer: (id: string) => void;
  /** The tag of another image of this run, by its name. */
  readonly tagOf?: (name: string) => string | undefined;
  /** The disk of its machine, if the run needs one. */
  readonly layers?: Pick<PoweredDisk, 'takeLayers' | 'handOverLayer'> | undefined;
  /** Whether the writable layers of its containers belong on that disk. Built-in products write only to their volumes. */
  readonly writesAnywhere?: boolean;
  /**
   * Serialises the creation of containers that share a volume. Docker fills the volume from the image, and fails if it
   * does that twice at once.
   */
  readonly inTurn?: InTurn | undefined;
}

/** Creates a container after those that were asked for earlier. */
export type InTurn = (create: () => Promise<Docker.Container>) => Promise<Docker.Container>;

/** A service that loses power together with its machine. */
export interface DockerService extends Service {
  wasStarted(): boolean;
  /**
   * The folders that are not on the machine's disk, such as the anonymous volumes of its image. Empty
   * while the container is stopped or paused.
   */
  foldersOffDisk(): Promise<readonly string[]>;
  /** Lowers or restores its CPU shares. This also applies if it is started later. */
  giveWay(yes: boolean): Promise<void>;
  /**
   * Resolves when all its processes are gone. If it was running, `restorePower` starts it again.
   */
  cutPower(): Promise<void>;
  /** Sends SIGTERM, then SIGKILL after a timeout, as an operating system does at shutdown. */
  shutDown(): Promise<void>;
  /** Starts it if it was running when the power was cut, or if a start was requested since. */
  restorePower(options?: PowerOnOptions): Promise<void>;
  /** Makes its next start create a new container. */
  renew(options?: Pick<Variation, 'disk'>): void;
}

const REACH_WITHIN_MS = 1_000;
const SHUTDOWN_SECONDS = 30;
const GONE_WITHIN_MS = 30_000;
const LOGS_WITHIN_MS = 2_000;
const LAST_LINES = 100;
const REPEAT_SIGTERM_AFTER_MS = 1_000;

/** A service in its own container, which is created at the first start and reused until it is outdated. */
export function dockerService(options: DockerServiceOptions): DockerService {
  const { docker, clock, plan, self, onLog, inTurn = (create) => create() } = options;
  let { image } = options;
  let container: Docker.Container | undefined;
  let power: 'on' | 'off' = 'on';
  let runsWithPower = false;
  let yields = false;
  /** Set if the next start needs a new container, without the files of this one. */
  let isOutdated = false;
  /**
   * Set if the container has arguments for only one start. The next start needs a new container, which keeps the files.
   */
  let hasChanges = false;
  let disk: Variation['disk'] = 'prepared';
  let offlineCommands = 0;
  let isLayerOnDisk = false;
  const onCreated = async (fresh: Docker.Container, old?: Docker.Container): Promise<void> => {
    if (old && (await options.layers?.handOverLayer(old, fresh, 'give'))) return;
    isLayerOnDisk =
      options.writesAnywhere === true && (await options.layers?.takeLayers([fresh])) === true;
  };
  const lines: string[] = [];
  let logs: Following | undefined;
  const created = (): Docker.Container => {
    if (container !== undefined) return container;
    throw new RangeError(`${self.name}/${plan.name} has not been started yet`);
  };
  const { kill, exec, pause, resume, stopInit, pauseLock } = containerControl(docker, created);
  const isRunning = async (): Promise<boolean> =>
    container !== undefined && (await container.inspect()).State.Running;
  const losePower = async (): Promise<boolean> => {
    power = 'off';
    const runs = await isRunning();
    runsWithPower ||= runs;
    return runs;
  };
  // The errors of the previous process must not explain why the new one ends.
  const forgetLines = (): void => void lines.splice(0);
  const start = async (changes?: StartChanges): Promise<void> => {
    if (power === 'off') {
      runsWithPower = true;
      return;
    }
    const since = clock.wallTime() / 1_000;
    let old: Docker.Container | undefined;
    if (container !== undefined && (isOutdated || hasChanges || changes) && !(await isRunning())) {
      [old, container] = [container, undefined];
      await old.rename({ name: `${options.containerName}.old` });
    }
    if (container === undefined) {
      forgetLines();
      const giver = isOutdated ? undefined : old;
      container = await inTurn(async () =>
        startServiceContainer(
          { ...options, image, onCreated: (fresh) => onCreated(fresh, giver) },
          { shares: await sharesOf(docker, yields), disk, ...changes },
        ),
      ).finally(() => old?.remove());
      [isOutdated, hasChanges] = [false, changes !== undefined];
      options.onContainer(container.id);
    } else {
      await container.start().then(forgetLines, unlessAlready);
    }
    const onLine: OnLine = (line, happened) => {
      lines.push(line);
      if (lines.length > LAST_LINES) lines.shift();
      onLog({ machine: self.name, service: plan.name, line, happened });
    };
    logs = await followLogs({ docker, container, since, onLine });
  };
  const versions = plan.release?.versions;
  return {
    name: plan.name,
    system: plan.system,
    machine: self.name,
    port: plan.port,
    start: () => start(),
    startWith: start,
    upgrade:
      versions &&
      imageSwitch({
        docker,
        container: created,
        procedure: versions.upgrade ?? {},
        tagOf: (wanted) => {
          const version = versionIn(versions, wanted);
          return version && options.tagOf?.(imageOfVersion(versions, version));
        },
        onSwitch: (id) => {
          [image, isOutdated] = [id, true];
        },
      }),
    renew: (how) => {
      isOutdated = true;
      disk = how?.disk ?? disk;
    },
    stop: async ({ withinMs }) => {
      const stopped = created()
        .stop({ t: Math.ceil(withinMs / 1_000) })
        .catch(unlessAlready);
      await (plan.forgetsSigterm === true
        ? repeatSigtermUntil(stopped, created(), clock)
        : stopped);
      const { State: state } = await created().inspect();
      if (state.ExitCode !== 137) return;
      throw new HarnessError(
        KILLED_AT_STOP,
        `${self.name}/${plan.name}: expected to end within ${withinMs / 1_000} s of SIGTERM, had to be killed`,
        { hint: `See the end of ${self.name}-${plan.name}.log in the folder of this run.` },
      );
    },
    kill,
    exec,
    freezer: {
      pause,
      resume,
      stopInit,
      watchPulse: async ({ isUrgent } = {}) => {
        const info = isUrgent ? await created().inspect() : undefined;
        const ofKernel = info && watchFreezer({ container: info.Id, pid: info.State.Pid }, clock);
        return ofKernel ?? pauseLock.enter(() => watchPulse(docker, created(), clock));
      },
    },
    limits: {
      set: (limits) => limit(docker, created(), limits),
      memoryMiB: () => pauseLock.enter(() => memoryLimitMiB(docker, created())),
      cpuShare: (how) => pauseLock.enter(() => cpuShare(docker, created(), how)),
    },
    state: async () =>
      container === undefined ? neverStarted : serviceStateOf(await container.inspect()),
    lastLines: async () => {
      if (logs !== undefined && !(await isRunning())) {
        await within(clock, LOGS_WITHIN_MS, logs.ended);
      }
      return [...lines];
    },
    run: async (command, how) => {
      if (how.offline !== true) return runUserCommand(docker, created(), command, how);
      offlineCommands += 1;
      const containerName = `${options.containerName}.offline-${offlineCommands}`;
      let hasFiles = false;
      const borrowFiles = async (fresh: Docker.Container): Promise<void> => {
        if (container === undefined || isOutdated) return;
        hasFiles = (await options.layers?.handOverLayer(container, fresh, 'lend')) === true;
      };
      const idle = await startServiceContainer(
        { ...options, image, containerName, onCreated: borrowFiles },
        { shares: await sharesOf(docker, yields), disk, idle: true },
      );
      const run = () => runUserCommand(docker, idle, command, how);
      return (hasFiles ? run() : runWithoutFiles(idle, run)).finally(() =>
        idle.remove({ force: true }),
      );
    },
    reach: (port = plan.port) =>
      reach({ address: self.address, port }, { withinMs: REACH_WITHIN_MS }),
    watchDeath: () =>
      watchDeath({ address: self.address, port: plan.port }, clock, { withinMs: REACH_WITHIN_MS }),
    wasStarted: () => container !== undefined,
    foldersOffDisk: async () => {
      if (container === undefined) return [];
      const { State: state, Mounts: mounts } = await container.inspect();
      if (!state.Running || state.Paused) return [];
      const unnamed = mounts.filter(({ Name: name = '' }) => /^[0-9a-f]{64}$/.test(name));
      return [...(isLayerOnDisk ? [] : ['/']), ...unnamed.map(({ Destination: folder }) => folder)];
    },
    giveWay: async (yes) => {
      if (yields === yes) return;
      yields = yes;
      if (container !== undefined) await giveWay(docker, container, yes);
    },
    cutPower: async () => {
      if (!(await losePower())) return;
      await kill();
      const gone = created().wait();
      await withTimeout(clock, gone, GONE_WITHIN_MS, `${self.name}/${plan.name} to exit`);
    },
    shutDown: async () => {
      if (await losePower()) await created().stop({ t: SHUTDOWN_SECONDS }).catch(unlessAlready);
    },
    restorePower: async ({ services = 'started' } = {}) => {
      power = 'on';
      if (runsWithPower && services === 'started') await start();
      runsWithPower = false;
    },
  };
}

async function repeatSigtermUntil(
  stopped: Promise<void>,
  container: Docker.Container,
  clock: Clock,
): Promise<void> {
  while ((await within(clock, REPEAT_SIGTERM_AFTER_MS, stopped)) === 'late') {
    await container.kill({ signal: 'SIGTERM' }).catch(unlessEnded);
  }
}

const neverStarted: ServiceState = {
  running: false,
  pid: 0,
  exitCode: undefined,
  outOfMemory: false,
};
