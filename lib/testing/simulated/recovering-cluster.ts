import type { Clock } from '../../core/async/clock.ts';
import { type Random, seededRandom } from '../../core/async/random.ts';
import { untilRedundant } from '../../model/scenario/forming.ts';
import type { Observation, Outcome, System } from '../../model/scenario/system.ts';
import { type DefectName, narrowDefects } from './narrow-defects.ts';
import { healthySettings, ToyCluster, type ToyNode } from './toy-cluster.ts';

type Stage =
  'starting' | 'replaying' | 'joining' | 'receiving' | 'installing' | 'catching-up' | 'synced';

interface Member {
  readonly node: ToyNode;
  stage: Stage;
  /** On disk: how much of the cluster's log it believes that it has. */
  index: number;
  /** Aborts what it is doing. */
  task: AbortController;
  donor?: Member | undefined;
  isCandidate?: boolean;
  /** The defect whose window is open, and the length of the cluster's log when it opened. */
  window?: { readonly of: DefectName; readonly index: number } | undefined;
  damage?: DefectName | undefined;
}

const QUORUM = 2;
const WRITE_MS = 2;
const REPLAYED_ENTRIES = 5;
const IN_TRANSFER: readonly Stage[] = ['receiving', 'installing', 'catching-up'];

/**
 * A toy cluster whose restarts and elections have stages and log lines, with at most one of the
 * narrow defects. The stages are the same with every defect, and the seed decides their durations.
 * A write needs two synced nodes, and an election needs two voters, so the cluster without a defect
 * survives any crashes. Like the plain toy, it ignores the network.
 */
export class RecoveringCluster extends ToyCluster {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #defect: DefectName | 'none';
  readonly #members: readonly Member[];
  readonly #entries: number[] = [];
  #election: AbortController | undefined;
  #term = 0;
  #pid = 100;

  constructor(
    names: readonly string[],
    clock: Clock,
    { defect, seed }: { readonly defect: DefectName | 'none'; readonly seed: number },
  ) {
    super(names, clock, healthySettings);
    this.#clock = clock;
    this.#random = seededRandom(seed, 'recovering cluster');
    this.#defect = defect;
    this.#members = this.nodes.map((node) => ({
      node,
      stage: 'starting',
      index: 0,
      task: new AbortController(),
    }));
  }

  override start(node: ToyNode): void {
    if (node.running) return;
    const member = this.#memberOf(node.name);
    this.#pid += 1;
    Object.assign(node, { pid: this.#pid, startedAt: this.#clock.wallTime(), running: true });
    this.#say(member, `toyd 4.2.1 starting as process ${node.pid}`);
    if (member.damage === 'directory-not-synced') {
      this.#say(member, `removing incomplete snapshot-${member.index}`, 'ERROR');
      this.#say(member, `log starts at ${member.index}, but there is no snapshot`, 'FATAL');
      this.#end(member, 1);
      return;
    }
    this.#chatter(member, node.pid);
    this.#begin(member, () => this.#boot(member));
  }

  override kill(node: ToyNode): void {
    this.#crash(this.#memberOf(node.name), ['crash']);
  }

  override cutPower(node: ToyNode): void {
    this.#crash(this.#memberOf(node.name), ['crash', 'power cut']);
  }

  override stop(node: ToyNode): void {
    const member = this.#memberOf(node.name);
    this.#say(member, 'received SIGTERM, shutting down');
    this.#end(member, 0);
  }

  override async add(element: number): Promise<Outcome> {
    const primaries = this.running.filter(({ reportsPrimary }) => reportsPrimary);
    const primary = primaries[element % primaries.length];
    await this.#clock.sleep(WRITE_MS);
    const synced = this.#in('synced');
    if (!primary?.reportsPrimary || synced.length < QUORUM)
      return { type: 'fail', error: { code: 'NO_QUORUM', message: 'no primary with a quorum' } };
    this.#entries.push(element);
    for (const member of synced) {
      member.node.elements.add(element);
      member.index = this.#entries.length;
    }
    return { type: 'ok', machine: primary.name };
  }

  /** The toy's system with this cluster's states. Only a synced node is redundant, or can be read. */
  systemOf(toy: System): System {
    const { set } = toy.dataModels;
    const system: System = {
      ...toy,
      form: async (machines, options) => {
        await toy.form(machines, options);
        const wait = { ...options, services: [], withinMs: 30_000 };
        await untilRedundant('all toy nodes are synced', machines, system, wait);
      },
      watch: ({ name }) => ({
        observe: async () => this.#observe(this.#memberOf(name)),
        [Symbol.asyncDispose]: async () => undefined,
      }),
      redundancy: (observations) => {
        const roles = [...observations.values()].map(({ role }) => role);
        const synced = roles.filter((role) => role !== 'none').length;
        const full = synced === roles.length && roles.includes('primary');
        return { full, detail: `${synced} of ${roles.length} in a cluster with a primary` };
      },
      dataModels: {
        ...(set && {
          set: {
            ...set,
            readAll: async ({ name }) => {
              const { node, stage } = this.#memberOf(name);
              if (!node.running || stage !== 'synced') throw new Error(`${name} is not synced`);
              return [...node.elements];
            },
          },
        }),
      },
    };
    return system;
  }

  #observe(member: Member): Observation {
    const { node, stage, index, isCandidate } = member;
    if (!node.running) return { reachable: false, role: 'none', members: [], state: {} };
    const isDonor = this.#members.some(({ donor }) => donor === member);
    const isLed = stage === 'synced' && this.primary !== undefined;
    const ofSynced = isDonor ? 'donor' : isLed ? 'synced' : 'leaderless';
    const state = isCandidate ? 'candidate' : stage === 'synced' ? ofSynced : stage;
    return {
      reachable: true,
      role: node.reportsPrimary ? 'primary' : isLed ? 'replica' : 'none',
      members: [node.name],
      state: { state, term: this.#term, index },
      ...(isDonor && { isDonor }),
    };
  }

  async #boot(member: Member): Promise<void> {
    const { signal } = member.task;
    member.stage = 'starting';
    await this.#pause(50, 150, signal);
    this.#say(member, 'read 14 settings from /etc/toyd/toyd.conf');
    this.#say(member, 'transparent huge pages are enabled, which may add latency', 'WARN');
    await this.#pause(100, 300, signal);
    this.#say(member, `listening on ${member.node.name}:7400`);
    if (member.index > 0) {
      member.stage = 'replaying';
      const from = Math.max(0, member.index - REPLAYED_ENTRIES);
      this.#say(member, `replaying the log from entry ${from}`);
      await this.#pause(100, 300, signal);
      await this.#window(member, 'index-before-apply', signal);
      await this.#pause(200, 700, signal);
      this.#say(member, `replay finished at entry ${member.index}`);
    }
    await this.#join(member);
  }

  async #join(member: Member): Promise<void> {
    const { signal } = member.task;
    member.stage = 'joining';
    this.#say(member, `looking for a primary among ${this.nodes.length - 1} peers`);
    this.#review();
    do await this.#pause(300, 900, signal);
    while (this.primary === undefined);
    const synced = this.#in('synced');
    const donor = synced.find(({ node }) => !node.reportsPrimary) ?? this.#random.pick(synced);
    if (this.#entries.length > 0) await this.#transfer(donor, member);
    member.stage = 'synced';
    this.#say(member, `synced with the cluster at entry ${member.index}`);
    for (const peer of synced) this.#say(peer, `member ${member.node.name} is synced`);
    if (member.damage !== 'vote-not-saved') return;
    member.damage = undefined;
    this.#lead(member);
  }

  /** Sends only what follows the joiner's index, so it does not repair a gap before that. */
  async #transfer(donor: Member, joiner: Member): Promise<void> {
    const { signal } = joiner.task;
    Object.assign(joiner, { stage: 'receiving', donor });
    this.#say(joiner, `requesting a state transfer from ${donor.node.name}`);
    this.#say(donor, `serving as donor for ${joiner.node.name} from entry ${joiner.index}`);
    for (const percent of [25, 50, 75]) {
      await this.#pause(200, 600, signal);
      this.#say(joiner, `state transfer: ${percent}% at ${this.#between(40, 90)} MiB/s`);
    }
    await this.#pause(100, 400, signal);
    this.#say(donor, 'took the backup lock to send the last segment');
    await this.#window(donor, 'joiner-waits-forever', signal);
    this.#say(donor, `state transfer to ${joiner.node.name} complete`);
    Object.assign(joiner, { stage: 'installing', donor: undefined });
    this.#say(joiner, `verifying snapshot, checksum ${this.#between(1e9, 4e9).toString(16)}`);
    await this.#pause(300, 800, signal);
    this.#copy(donor, joiner);
    this.#say(joiner, `renamed snapshot.tmp to snapshot-${joiner.index}`);
    await this.#window(joiner, 'directory-not-synced', signal);
    await this.#pause(50, 200, signal);
    joiner.stage = 'catching-up';
    this.#say(joiner, `applying ${this.#entries.length - joiner.index} queued entries`);
    await this.#pause(200, 600, signal);
    this.#copy(this.#memberOf(this.primary?.name), joiner);
  }

  #copy(from: Member, to: Member): void {
    for (const element of this.#entries.slice(to.index, from.index))
      if (from.node.elements.has(element)) to.node.elements.add(element);
    to.index = Math.max(to.index, from.index);
  }

  async #elect(signal: AbortSignal): Promise<void> {
    await this.#pause(400, 900, signal);
    const voters = [...this.#in('synced'), ...this.#in('joining')];
    for (const one of voters) this.#say(one, `no heartbeat in term ${this.#term}`, 'WARN');
    const [candidate, voter] = voters.toSorted((one, other) => other.index - one.index);
    if (candidate === undefined || voter === undefined) {
      if (candidate) this.#say(candidate, `no quorum: 1 of ${this.nodes.length} voters`, 'WARN');
      return this.#elect(signal);
    }
    this.#say(candidate, `starting a pre-vote at entry ${candidate.index}`);
    await this.#pause(100, 300, signal);
    this.#term += 1;
    candidate.isCandidate = true;
    this.#say(candidate, `became candidate in term ${this.#term}`);
    await this.#pause(100, 400, signal);
    this.#say(voter, `granted its vote to ${candidate.node.name} in term ${this.#term}`);
    await this.#window(voter, 'vote-not-saved', signal);
    this.#say(candidate, `won the election with ${voters.length} votes`);
    await this.#pause(100, 400, signal);
    this.#begin(candidate, async () => {
      this.#lead(candidate);
      await this.#window(candidate, 'early-acknowledgement', candidate.task.signal);
      this.#say(candidate, `opened log segment ${this.#term}-${candidate.index}.wal`);
    });
    this.#say(voter, `following ${candidate.node.name} in term ${this.#term}`);
    this.#election = undefined;
  }

  #lead(member: Member): void {
    Object.assign(member, { stage: 'synced', isCandidate: false });
    member.node.reportsPrimary = true;
    this.#say(member, `became primary in term ${this.#term}`);
  }

  #crash(member: Member, faults: readonly string[]): void {
    const { window } = member;
    const defect = narrowDefects.find(({ name }) => name === this.#defect);
    if (window && window.of === defect?.name && faults.includes(defect.fault))
      this.#damage(member, window);
    this.#end(member, 137);
  }

  #damage(member: Member, { of, index }: NonNullable<Member['window']>): void {
    if (of === 'index-before-apply') {
      for (const element of this.#entries.slice(0, member.index).slice(-REPLAYED_ENTRIES))
        member.node.elements.delete(element);
    } else if (of === 'early-acknowledgement') {
      for (const element of this.#entries.slice(index))
        for (const node of this.nodes) node.elements.delete(element);
    } else if (of === 'joiner-waits-forever') {
      for (const joiner of this.#members.filter(({ donor }) => donor === member)) {
        joiner.task.abort();
        Object.assign(joiner, { donor: undefined, damage: of });
      }
    } else member.damage = of;
  }

  #end(member: Member, exitCode: number): void {
    const { node } = member;
    if (!node.running) return;
    Object.assign(node, { running: false, pid: 0, reportsPrimary: false, exitCode });
    member.task.abort();
    member.donor = undefined;
    if (member.damage === 'joiner-waits-forever') member.damage = undefined;
    for (const listener of node.deathListeners) listener();
    for (const peer of this.#members) {
      this.#say(peer, `lost the connection to ${node.name}`, 'WARN');
      peer.isCandidate = false;
    }
    this.#election?.abort();
    this.#election = undefined;
    this.#review();
  }

  /** Reacts to a change of the members: steps down, gives up transfers, or starts an election. */
  #review(): void {
    if (this.#in('synced', 'joining', ...IN_TRANSFER).length < QUORUM)
      for (const member of this.#members.filter(({ node }) => node.reportsPrimary)) {
        member.node.reportsPrimary = false;
        this.#say(member, 'lost the quorum, stepping down', 'WARN');
      }
    for (const joiner of this.#in(...IN_TRANSFER)) {
      if (joiner.task.signal.aborted) continue;
      if (this.primary !== undefined && joiner.donor?.node.running !== false) continue;
      this.#say(joiner, 'state transfer failed: broken pipe', 'ERROR');
      joiner.donor = undefined;
      this.#begin(joiner, () => this.#join(joiner));
    }
    if (this.primary !== undefined || this.#election !== undefined) return;
    this.#election = new AbortController();
    void this.#elect(this.#election.signal);
  }

  /** Logs lines that have nothing to do with a recovery, for as long as this process runs. */
  #chatter(member: Member, pid: number): void {
    this.#clock.alarm(this.#between(300, 1_500), () => {
      if (member.node.pid !== pid) return;
      const number = this.#between(2, 900);
      this.#say(member, this.#random.pick(CHATTER).replace('#', `${number}`));
      this.#chatter(member, pid);
    });
  }

  #begin(member: Member, task: () => Promise<void>): void {
    member.task.abort();
    member.task = new AbortController();
    void task();
  }

  async #window(member: Member, of: DefectName, signal: AbortSignal): Promise<void> {
    const ms = narrowDefects.find(({ name }) => name === of)?.windowMs ?? 0;
    const window = { of, index: this.#entries.length };
    const close = () => {
      if (member.window === window) member.window = undefined;
    };
    member.window = window;
    signal.addEventListener('abort', close);
    await this.#pause(ms, ms, signal);
    close();
  }

  /** Never resolves after an abort, so a task simply ends where it is. */
  #pause(fromMs: number, toMs: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      this.#clock.alarm(this.#between(fromMs, toMs), () => signal.aborted || resolve());
    });
  }

  #between(from: number, to: number): number {
    return Math.round(from + this.#random.next() * (to - from));
  }

  #in(...stages: readonly Stage[]): readonly Member[] {
    return this.#members.filter(({ node, stage }) => node.running && stages.includes(stage));
  }

  #memberOf(name: string | undefined): Member {
    const member = this.#members.find(({ node }) => node.name === name);
    if (member === undefined) throw new RangeError(`no toy node ${name}`);
    return member;
  }

  #say({ node }: Member, text: string, level = 'INFO'): void {
    if (!node.running) return;
    const line = `${new Date(this.#clock.wallTime()).toISOString()} [${level}] ${text}`;
    node.lines.push(line);
    this.onLog(node, line);
  }
}

const CHATTER = [
  'checkpoint complete: wrote # pages',
  'compacted # old revisions',
  'accepted a connection from 10.0.0.9:40#',
  'closed an idle connection after # s',
  'cache: # entries evicted',
  'GET /metrics 200, # bytes',
  'slow request took # ms',
  'clock offset to the peers is # us',
  'expired # sessions',
  'memory in use: # MiB',
];
