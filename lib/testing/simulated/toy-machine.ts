import type { Clock } from '../../core/async/clock.ts';
import {
  type DataFiles,
  type DiskBehaviour,
  type DiskProbeResult,
  type MachineDisk,
  NO_ANSWER,
  nothingCached,
  workingDisk,
} from '../../model/cluster/disk.ts';
import type { Identity, Machine, Skew } from '../../model/cluster/machine.ts';
import type { DnsFailure, MachineNames } from '../../model/cluster/network.ts';
import type { DeathWatch, Limits, Service } from '../../model/cluster/service.ts';
import type { ToyCluster, ToyNode } from './toy-cluster.ts';
import { toyFiles } from './toy-files.ts';
import type { ToyNetwork } from './toy-network.ts';

const POWER = 'power';
const CPUS = 2;
const PULSE_MS = 10;

export interface ToyMachineOptions {
  readonly node: ToyNode;
  readonly cluster: ToyCluster;
  readonly clock: Clock;
  readonly air: ToyNetwork;
  /** `ignored` makes every fault a no-op. */
  readonly faults: 'done' | 'ignored';
}

/** A simulated machine around a toy node. It supports every fault. */
export function toyMachine({ node, cluster, clock, air, faults }: ToyMachineOptions): Machine {
  const network = air.networkOf(node.name, faults);
  const disk = toyDisk(faults, toyFiles(node, faults, clock));
  const clockOf = toyClock(clock);
  let powered = true;
  let runsWithPower = false;
  let identity: Identity = { id: node.name, hostname: node.name, address: '10.0.0.1' };
  const off = (end: (node: ToyNode) => void) => async () => {
    if (faults === 'done') {
      powered = false;
      runsWithPower ||= node.running || node.hangs;
      if (node.running || node.hangs) end(node);
    }
    return network.impose(POWER, { kind: 'silence' });
  };
  const service = toyService({ node, cluster, clock, air, faults }, clockOf);
  const start = async () => {
    if (powered) await service.start();
    else runsWithPower = true;
  };
  return {
    name: node.name,
    address: node.name,
    services: [{ ...service, start }],
    network,
    interfaces: network,
    disk,
    observer: air.observerOf(node.name),
    power: {
      cut: async () => ({
        ...(await off((one) => cluster.cutPower(one))()),
        cacheLoss: nothingCached,
      }),
      shutDown: off((one) => cluster.stop(one)),
      isOn: () => powered,
      restore: async ({ services = 'started' } = {}) => {
        disk.remount();
        await network.lift(POWER);
        powered = true;
        if (runsWithPower && services === 'started') cluster.start(node);
        runsWithPower = false;
      },
    },
    names: toyNames(() => identity.address, faults, clock),
    identity: async () => identity,
    replace: async ({ hostname = identity.hostname, address }) => {
      const same = address === 'same';
      identity = {
        id: `${identity.id}+`,
        hostname,
        address: `${identity.address}${same ? '' : '0'}`,
      };
    },
    missingData: async () =>
      cluster.dials.data === 'on-disk'
        ? []
        : [
            {
              statement: 'toyd keeps its data there',
              observedFrom: 'disk',
              observed: 'none',
              holds: false,
            },
          ],
    clock: {
      skew: async (skew) => {
        if (faults === 'done') clockOf.set(skew);
        return { at: clock.now(), uncertaintyMs: 0 };
      },
    },
  };
}

function toyNames(
  address: () => string,
  faults: ToyMachineOptions['faults'],
  clock: Clock,
): MachineNames {
  let failure: DnsFailure | undefined;
  return {
    fail: async (_, how) => {
      if (faults === 'done') failure = how;
      return { at: clock.now(), uncertaintyMs: 0 };
    },
    restore: async () => {
      failure = undefined;
    },
    lookUp: async () => ({
      name: 'toy',
      answer: failure === 'old-address' ? '10.0.0.99' : (failure ?? address()),
    }),
  };
}

interface ToyClock {
  set(skew: Skew | undefined): void;
  wallTime(): number;
}

function toyClock(clock: Clock): ToyClock {
  let skewed: (Skew & { readonly since: number }) | undefined;
  return {
    set: (skew) => {
      skewed = skew === undefined ? undefined : { ...skew, since: clock.now() };
    },
    wallTime: () => {
      if (skewed === undefined) return clock.wallTime();
      return clock.wallTime() + skewed.jumpMs + skewed.drift * (clock.now() - skewed.since);
    },
  };
}

function toyService(
  { node, cluster, clock, air, faults }: ToyMachineOptions,
  { wallTime }: ToyClock,
): Service {
  let limits: Limits = {};
  let pausedAt: number | undefined;
  let processState = 'S';
  const port = 1;
  const ifDone = (inject: () => void) => async () => {
    if (faults === 'done') inject();
  };
  const inProcess = <Answer>(answer: Answer): Answer => {
    if (node.running || node.hangs) return answer;
    throw new Error(`${node.name}/toyd is not running`);
  };
  return {
    name: 'toyd',
    system: 'toy',
    machine: node.name,
    port,
    start: async () => cluster.start(node),
    stop: ifDone(() => cluster.stop(node)),
    kill: ifDone(() => cluster.kill(node)),
    freezer: {
      pause: ifDone(() => {
        pausedAt = clock.now();
      }),
      resume: async () => {
        pausedAt = undefined;
      },
      watchPulse: async () => ({
        last: () => ({ at: pausedAt ?? clock.now() + PULSE_MS, uncertaintyMs: PULSE_MS }),
        [Symbol.asyncDispose]: async () => undefined,
      }),
    },
    limits: {
      set: async (wanted) => {
        if (faults === 'done') limits = wanted;
      },
      memoryMiB: async () => inProcess(limits.memoryMiB),
      cpuShare: async () => inProcess(Math.min(1, limits.cpus ?? CPUS)),
    },
    state: async () => ({
      running: node.running || node.hangs,
      pid: node.pid,
      exitCode: node.running || node.hangs ? undefined : node.exitCode,
      outOfMemory: false,
      ...(node.startedAt !== undefined && { startedAt: node.startedAt }),
    }),
    lastLines: async () => node.lines,
    // The scripts for one program pass their name. Every other command is a query for the time.
    exec: async ([, , , script, program]) => {
      if (script === 'kill' && faults === 'done') cluster.kill(node);
      if (script === 'freeze' && faults === 'done') processState = 'T';
      if (script === 'thaw') processState = 'S';
      if (script === 'states')
        return { exitCode: 0, output: `${node.pid} (toyd) ${processState} 0` };
      if (script === 'survey') return { exitCode: 0, output: `process ${node.pid} (toyd) S 0` };
      if (script === 'find')
        return { exitCode: 0, output: program === 'toyd' ? `${node.pid}\n` : '' };
      const time = { exitCode: 0, output: `${Math.round(wallTime() * 1e6)}\n` };
      return script === 'kill' ? time : inProcess(time);
    },
    // The toy's programs are `exit <code>` and `sleep <ms>`. Each prints its own words.
    run: async (command, { withinMs }) => {
      const args = 'argv' in command ? command.argv : command.script.split(' ');
      const [program, number] = args;
      const output = args.join(' ');
      if (program === 'exit') return { exitCode: Number(number), output };
      if (program !== 'sleep') return { exitCode: 127, output: `${program}: not found` };
      await clock.sleep(Math.min(withinMs, Number(number)));
      return { exitCode: Number(number) > withinMs ? undefined : 0, output };
    },
    reach: async () => {
      if (!air.carries('clients', node.name)) return 'silent';
      return node.running && !air.resets(node.name, port) ? 'accepts' : 'refuses';
    },
    watchDeath: async () => watchToyDeath(node, clock),
  };
}

function watchToyDeath(node: ToyNode, clock: Clock): DeathWatch {
  let diedAt: number | undefined;
  const listener = () => {
    diedAt = clock.now();
  };
  node.deathListeners.add(listener);
  return {
    seen: async () => diedAt,
    [Symbol.asyncDispose]: async () => {
      node.deathListeners.delete(listener);
    },
  };
}

const WRITE_MS = 0.5;

/** A simulated disk with fault settings. `remount` simulates a reboot. */
interface ToyDisk extends MachineDisk {
  remount(): void;
}

function toyDisk(faults: 'done' | 'ignored', files: DataFiles): ToyDisk {
  let dials: DiskBehaviour = workingDisk;
  let hasData = true;
  let full = false;
  let readOnly = false;
  const trial = (outcome: string, kib: number, requests = 1): DiskProbeResult => {
    const rateMs = dials.kibPerSecond === undefined ? 0 : (kib / dials.kibPerSecond) * 1_000;
    return { outcome, tookMs: requests * (WRITE_MS + dials.delayMs) + rateMs };
  };
  const fails = (what: 'read' | 'write') => dials.error === 'all' || dials.error === what;
  const tryWrites = async ({ kib, writes }: { readonly kib: number; readonly writes: number }) => {
    if (readOnly) return trial('EROFS', kib, writes);
    if (fails('write')) return trial('EIO', kib, writes);
    return trial(full ? 'ENOSPC' : 'ok', kib, writes);
  };
  return {
    data: {
      volumes: ['data'],
      files,
      exists: async () => hasData,
      erase: async () => {
        if (faults === 'done') hasData = false;
      },
      moveTo: async () => undefined,
    },
    sync: async () => undefined,
    turn: async (wanted) => {
      if (faults === 'done') dials = wanted;
    },
    fill: async () => {
      full = faults === 'done';
    },
    drain: async () => {
      full = false;
    },
    failFileSystem: async () => {
      readOnly = faults === 'done';
    },
    tryWrite: ({ kib = 4 } = {}) => tryWrites({ kib, writes: 1 }),
    tryWrites,
    tryRead: async ({ withinMs } = { withinMs: Number.POSITIVE_INFINITY }) =>
      dials.delayMs > withinMs
        ? { outcome: NO_ANSWER, tookMs: withinMs }
        : trial(fails('read') ? 'EIO' : 'ok', 4),
    remount: () => {
      readOnly = false;
    },
  };
}
