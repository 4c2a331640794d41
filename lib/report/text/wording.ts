/** The words for a kind of fault. */
export interface FaultPhrases {
  readonly noun: string;
  /** Turns `galera-2` into `galera-2 was killed`. */
  readonly done: (names: readonly string[]) => string;
}

const were = (names: readonly string[]): string => (names.length > 1 ? 'were' : 'was');
const their = (names: readonly string[]): string => (names.length > 1 ? 'their' : 'its');

const passive =
  (participle: string): FaultPhrases['done'] =>
  (names) =>
    `${listed(names)} ${were(names)} ${participle}`;

/** Turns `galera-2` and `disk filled` into `galera-2 had its disk filled`. */
const had =
  (what: string): FaultPhrases['done'] =>
  (names) =>
    `${listed(names)} had ${their(names)} ${what}`;

const faults: Readonly<Record<string, FaultPhrases>> = {
  kill: { noun: 'kill', done: passive('killed') },
  crash: {
    noun: 'crash',
    done: (names) => `A process of ${listed(names)} was killed, and left to its supervisor`,
  },
  stop: { noun: 'stop', done: passive('stopped') },
  restart: { noun: 'restart', done: passive('restarted') },
  pause: { noun: 'pause', done: passive('frozen') },
  'power-cycle': {
    noun: 'power cut',
    done: (names) => `${listed(names)} lost power`,
  },
  reboot: { noun: 'reboot', done: passive('rebooted') },
  'bmc-unreachable': { noun: 'unreachable BMC', done: had('BMC disconnected') },
  partition: { noun: 'partition', done: passive('cut off') },
  unplug: { noun: 'unplugged network', done: had('network unplugged') },
  degrade: { noun: 'degraded network', done: had('network degraded') },
  reset: { noun: 'reset client connections', done: had('client connections reset') },
  'reset-peers': { noun: 'reset peer connections', done: had('connections to peers reset') },
  'link-down': { noun: 'interface down', done: had('network interface taken down') },
  dns: {
    noun: 'DNS failure',
    done: (names) => `DNS failed for ${listed(names)}`,
  },
  replace: { noun: 'replaced machine', done: passive('replaced') },
  'disk-wipe': { noun: 'wiped disk', done: had('disk wiped') },
  'file-damage': { noun: 'damaged file', done: passive('rebooted with a damaged file') },
  exec: { noun: 'command', done: (names) => `A command ran on ${listed(names)}` },
  wait: { noun: 'wait', done: (names) => `The runbook waited for ${listed(names)}` },
  load: { noun: 'load change', done: (names) => `The load changed for ${listed(names)}` },
  'start-service': { noun: 'start', done: passive('started') },
  'stop-service': { noun: 'stop', done: passive('stopped') },
  upgrade: { noun: 'upgrade', done: (names) => `An upgrade ran on ${listed(names)}` },
  apply: { noun: 'release', done: (names) => `A revision was applied to ${listed(names)}` },
  playbook: { noun: 'playbook', done: (names) => `A playbook ran on ${listed(names)}` },
  write: { noun: 'write', done: (names) => `A write of ${listed(names)} began` },
  join: { noun: 'join', done: passive('brought in') },
  retire: { noun: 'retirement', done: passive('retired') },
  'move-disk': { noun: 'moved disk', done: (names) => `A disk moved to ${listed(names)}` },
  'clock-skew': { noun: 'clock skew', done: had('clock shifted') },
  'disk-full': { noun: 'full disk', done: had('disk filled') },
  'disk-read-only': { noun: 'read-only disk', done: had('disk made read-only') },
  'disk-slow': { noun: 'slow disk', done: had('disk slowed down') },
  'disk-stall': { noun: 'stalled disk', done: had('disk stall') },
  'disk-error': { noun: 'disk errors', done: had('disk fail') },
  'cpu-starve': { noun: 'CPU starvation', done: passive('starved of CPU') },
  'memory-squeeze': { noun: 'memory pressure', done: passive('put under memory pressure') },
  none: {
    noun: 'no fault',
    done: () => 'A control period without a fault ran',
  },
};

/** The words for a fault. An unknown kind is called by its name. */
export function faultPhrases(fault: string): FaultPhrases {
  return faults[fault] ?? { noun: fault, done: passive(`hit by ${fault}`) };
}

const dataModels: Readonly<Record<string, string>> = {
  set: 'writes',
  bank: 'transfers',
  queue: 'messages',
  routing: 'routed messages',
  requests: 'requests',
  tcp: 'connections',
  objects: 'objects',
  block: 'blocks',
  register: 'register operations',
  'list-append': 'transactions',
  orders: 'orders',
  alerts: 'alerts',
  samples: 'samples',
  leases: 'leases',
  guests: 'guests',
  'held-tokens': 'token checks',
};

/** The plural noun for the operations of a data model. */
export function describeOperation(dataModel: string): string {
  return dataModels[dataModel] ?? `${dataModel} operations`;
}

/** `a`, `a and b`, `a, b and c`. */
export function listed(words: readonly string[]): string {
  return new Intl.ListFormat('en-GB', { type: 'conjunction' }).format(words);
}
