import type { Clock } from '../../core/async/clock.ts';
import type { Json } from '../../history/format/values.ts';
import type { Outcome } from '../../model/scenario/system.ts';
import { readRanges } from '../../protocols/operations.ts';

/** The settings of a toy cluster, including the bugs that it simulates. */
export interface ToySettings {
  /** From the death of the primary until another one serves. */
  readonly electionMs: number;
  /** The lines that the next primary logs, each with its delay in ms after that death. */
  readonly logs: Readonly<Record<string, number>>;
  /** `late` acknowledges before it replicates, so unreplicated writes are lost with the primary. */
  readonly replication: 'first' | 'late';
  /** `never`: no node takes over, not even the old primary after its restart. */
  readonly recovery: 'elects' | 'never';
  /** `two` makes a second machine report the primary role when a new one is elected. */
  readonly primaries: 'one' | 'two';
  /** `skips` leaves every tenth write out on the last machine. */
  readonly replicas: 'complete' | 'skips';
  /** `applies` applies writes that it reported to the client as failed. */
  readonly failedWrites: 'refuses' | 'applies';
  /**
   * `lagging` returns the state as of the previous read. `flickering` returns nothing on every
   * second read.
   */
  readonly reads: 'current' | 'lagging' | 'flickering';
  /**
   * `warms-up` refuses occasional writes after its first start, less and less often, and none after
   * 40 s. `stumbles` refuses one every second, forever.
   */
  readonly start: 'sound' | 'warms-up' | 'stumbles';
  /** `when-killed`: a node ignores SIGTERM, and is killed after the stop timeout. */
  readonly stops: 'when-asked' | 'when-killed';
  /** What a node does at every start after its first. With `ignored`, the harness fails to start it. */
  readonly restarts: 'sound' | 'exits' | 'hangs' | 'ignored';
  /**
   * What a node does at a start with a damaged file. `repairs` copies the primary's data. `serves`
   * keeps its own. `spreads` gives it to all nodes, and `poisons` makes the primary exit.
   */
  readonly damage: 'repairs' | 'exits' | 'hangs' | 'serves' | 'spreads' | 'poisons';
  /** `elsewhere` stores data outside the machine's disk, so disk faults do not affect it. */
  readonly data: 'on-disk' | 'elsewhere';
  /** `ignored` makes every fault a no-op. */
  readonly faults: 'done' | 'ignored';
}

export const healthySettings: ToySettings = {
  electionMs: 1_000,
  logs: {},
  replication: 'first',
  recovery: 'elects',
  primaries: 'one',
  replicas: 'complete',
  failedWrites: 'refuses',
  reads: 'current',
  start: 'sound',
  stops: 'when-asked',
  restarts: 'sound',
  damage: 'repairs',
  data: 'on-disk',
  faults: 'done',
};

export interface ToyNode {
  readonly name: string;
  running: boolean;
  /** Its process exists, but does not listen or join the cluster. */
  hangs: boolean;
  startedAt: number | undefined;
  pid: number;
  exitCode: number | undefined;
  reportsPrimary: boolean;
  readonly lines: string[];
  /** On disk: survives a process crash. */
  elements: Set<number>;
  isDamaged: boolean;
  readonly deathListeners: Set<() => void>;
}

const SIGKILLED = 137;
const WRITE_MS = 2;
const SAVES_AFTER_MS = 40;
const WARM_AFTER_MS = 40_000;
const LATE_REPLICATION_MS = 200;
const SECOND_PRIMARY_MS = 700;

/** A simulated cluster of three nodes with one primary: the test double for measures. */
export class ToyCluster {
  readonly nodes: readonly ToyNode[];
  readonly #clock: Clock;
  readonly dials: ToySettings;
  onFile: (node: ToyNode, change: 'written' | 'renamed', path: string) => void = () => undefined;
  onLog: (node: ToyNode, line: string) => void = () => undefined;
  #lastPid = 100;
  #everLed = false;
  #formedAt = 0;
  #refusesAt = 0;
  #seenByLastRead: readonly number[] = [];
  #reads = 0;

  constructor(names: readonly string[], clock: Clock, dials: ToySettings) {
    this.#clock = clock;
    this.dials = dials;
    this.nodes = names.map((name) => ({
      name,
      running: false,
      hangs: false,
      startedAt: undefined,
      pid: 0,
      exitCode: undefined,
      reportsPrimary: false,
      lines: [],
      elements: new Set<number>(),
      isDamaged: false,
      deathListeners: new Set(),
    }));
  }

  get running(): readonly ToyNode[] {
    return this.nodes.filter(({ running }) => running);
  }

  get primary(): ToyNode | undefined {
    return this.running.find(({ reportsPrimary }) => reportsPrimary);
  }

  /**
   * Starts a node. It copies the primary's data. If all nodes are up and there is no primary, one
   * is elected.
   */
  start(node: ToyNode): void {
    const later = node.isDamaged ? this.dials.damage : this.dials.restarts;
    const how = node.startedAt === undefined ? 'sound' : later;
    if (how === 'ignored') return;
    this.#lastPid += 1;
    Object.assign(node, { pid: this.#lastPid, startedAt: this.#clock.wallTime() });
    if (how === 'exits') {
      this.#log(node, 'fatal: bad file format');
      this.#die(node, 1);
      return;
    }
    if (how === 'hangs') {
      this.#log(node, 'waiting for a primary');
      node.hangs = true;
      return;
    }
    node.running = true;
    this.#clock.alarm(SAVES_AFTER_MS, () => this.#saveState(node));
    const { primary } = this;
    node.isDamaged = how === 'serves';
    if (how === 'serves') return;
    if (how === 'spreads') for (const one of this.running) one.elements = new Set(node.elements);
    if (how === 'poisons' && primary) this.#clock.alarm(WRITE_MS, () => this.#die(primary, 1));
    if (primary !== undefined) node.elements = new Set(primary.elements);
    else if (this.running.length === this.nodes.length && this.#mayLead()) {
      this.#lead(fullest(this.running));
    }
  }

  /** Resolves when all acknowledged writes have reached the replicas. */
  async replicated(): Promise<void> {
    await this.#clock.sleep(LATE_REPLICATION_MS);
  }

  /** SIGKILL. */
  kill(node: ToyNode): void {
    this.#die(node, SIGKILLED);
  }

  /** The plain toy has no page cache, so this is a kill. */
  cutPower(node: ToyNode): void {
    this.kill(node);
  }

  /** SIGTERM: what was acknowledged is replicated before the process ends. */
  stop(node: ToyNode): void {
    if (node.reportsPrimary) this.#replicateAll(node);
    this.#die(node, this.dials.stops === 'when-asked' ? 0 : SIGKILLED);
  }

  async add(element: number): Promise<Outcome> {
    const { primary } = this;
    if (primary === undefined) {
      if (this.dials.failedWrites === 'applies') this.#applyEverywhere(element);
      return { type: 'fail', error: { code: 'NO_PRIMARY', message: 'there is no primary' } };
    }
    if (this.#refuses()) return { type: 'fail', error: { code: 'BUSY', message: 'not now' } };
    const { pid } = primary;
    await this.#clock.sleep(WRITE_MS);
    if (primary.pid !== pid) {
      return {
        type: 'info',
        error: { code: 'CONNECTION_LOST', message: `${primary.name} is gone` },
      };
    }
    primary.elements.add(element);
    if (this.dials.replication === 'first') this.#replicate(element);
    else void this.#replicateLate(primary, element);
    return { type: 'ok', machine: primary.name };
  }

  async read(ranges: Json = null): Promise<Outcome> {
    const { primary } = this;
    if (primary === undefined) {
      return { type: 'fail', error: { code: 'NO_PRIMARY', message: 'there is no primary' } };
    }
    const current = [...primary.elements];
    const shown = {
      current,
      lagging: this.#seenByLastRead,
      flickering: this.#reads % 2 === 1 ? [] : current,
    }[this.dials.reads];
    this.#seenByLastRead = current;
    this.#reads += 1;
    const value = await readRanges(ranges, async (range) =>
      shown.filter((one) => range === undefined || (range[0] <= one && one < range[1])),
    );
    return { type: 'ok', machine: primary.name, value };
  }

  #saveState(node: ToyNode): void {
    if (!node.running) return;
    this.onFile(node, 'written', '/data/state.tmp');
    this.onFile(node, 'renamed', '/data/state');
  }

  #log(node: ToyNode, line: string): void {
    node.lines.push(line);
    this.onLog(node, line);
  }

  #refuses(): boolean {
    const now = this.#clock.now();
    const upMs = now - this.#formedAt;
    const { start } = this.dials;
    if (start === 'sound' || now < this.#refusesAt) return false;
    if (start === 'warms-up' && upMs > WARM_AFTER_MS) return false;
    this.#refusesAt = now + (start === 'warms-up' ? upMs / 13 : 1_000);
    return true;
  }

  #die(node: ToyNode, exitCode: number): void {
    const led = node.reportsPrimary;
    Object.assign(node, { running: false, hangs: false, pid: 0, reportsPrimary: false, exitCode });
    for (const listener of node.deathListeners) listener();
    if (led && this.dials.recovery === 'elects') void this.#elect();
  }

  async #elect(): Promise<void> {
    const [next] = this.running;
    for (const [line, ms] of Object.entries(this.dials.logs)) {
      if (next !== undefined) this.#clock.alarm(ms, () => this.#log(next, line));
    }
    await this.#clock.sleep(this.dials.electionMs);
    const [first, second] = this.running;
    if (first === undefined || this.primary !== undefined) return;
    this.#lead(first);
    if (this.dials.primaries === 'one' || second === undefined) return;
    second.reportsPrimary = true;
    await this.#clock.sleep(SECOND_PRIMARY_MS);
    second.reportsPrimary = false;
  }

  #mayLead(): boolean {
    return this.dials.recovery === 'elects' || !this.#everLed;
  }

  #lead(leader: ToyNode): void {
    if (!this.#everLed) this.#formedAt = this.#clock.now();
    this.#everLed = true;
    leader.reportsPrimary = true;
    for (const node of this.running) node.elements = new Set(leader.elements);
  }

  #replicate(element: number): void {
    const skipping = this.dials.replicas === 'skips' && element % 10 === 0;
    const reached = skipping ? this.running.slice(0, -1) : this.running;
    for (const node of reached) node.elements.add(element);
  }

  async #replicateLate(primary: ToyNode, element: number): Promise<void> {
    await this.#clock.sleep(LATE_REPLICATION_MS);
    if (primary.running && primary.reportsPrimary) this.#replicate(element);
  }

  #replicateAll(primary: ToyNode): void {
    for (const element of primary.elements) this.#replicate(element);
  }

  #applyEverywhere(element: number): void {
    for (const node of this.running) node.elements.add(element);
  }
}

const fullest = (nodes: readonly ToyNode[]): ToyNode =>
  nodes.reduce((best, node) => (node.elements.size > best.elements.size ? node : best));
