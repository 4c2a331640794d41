import type { EventOf, Fact, History } from '../core/history.ts';
import type { Finding, Measure } from '../core/measure.ts';
import { probesOf } from './probes.ts';

/** For so long nobody may be able to tell whether a server answers: a caller that reconnects hears nobody. */
const UNTOLD_AT_MOST_MS = 5_000;

/** Of an answer to a call: for so long it speaks against deafness. */
const ANSWER_COUNTS_MS = 1_000;

/**
 * The longest time for which a server was deaf: its process lived, the systems through which it is asked
 * were whole, somebody else was answered through them, and it was not. A dead server or broker makes
 * nobody deaf. It is a lower bound: the silence begins some seconds before it is told.
 */
export const deaf: Measure = {
  name: 'deaf',
  unit: 'ms',
  kind: 'safety',
  stalls: 'pause',
  meaning:
    'longest time for which a server answered nobody, though it lived and its broker was whole',
  of: (history) => {
    const final = history.events.of('phase').find(({ phase }) => phase === 'final');
    const looks = history.events
      .recorded('observation')
      .map(({ event, position }) => ({ ...event, position }))
      .filter(({ t }) => t < (final?.t ?? Number.POSITIVE_INFINITY));
    const servers = Map.groupBy(looks, ({ machine, system }) => `${system} ${machine}`);
    return [...servers]
      .toSorted(([one], [other]) => one.localeCompare(other))
      .flatMap(([, own]) => {
        const asked = own.find(({ answers }) => answers !== undefined);
        return asked === undefined ? [] : [deafnessOf(own, { ...asked, history })];
      });
  },
};

type Look = EventOf<'observation'> & { readonly position: number };

/** Looks one after another with the same to say. */
interface Stretch {
  readonly from: Look;
  readonly until: Look;
}

interface Server {
  readonly machine: string;
  readonly system: string;
  readonly history: History;
}

function deafnessOf(looks: readonly Look[], { machine, system, history }: Server): Finding {
  const subject = { system, machine };
  const isWhole = wholeness(history, system, saidIn(looks, 'through'));
  if (isWhole === undefined) {
    const reason = 'nobody watched what it is asked through';
    return { status: 'unknown', subject, evidence: [], note: '', reason };
  }
  const pingedEveryMs = Number(saidIn(looks, 'pingedEveryMs') ?? 0);
  const hasAnswered = callsAnsweredBy(machine, system, history);
  const lives = (look: Look): boolean =>
    look.reachable && isWhole(look.t) && !hasAnswered(look.t - ANSWER_COUNTS_MS, look.t);
  const silent = longest(looks, (look) => lives(look) && look.answers === false);
  const untoldMs = lengthOf(longest(looks, (look) => lives(look) && look.answers === null));
  const last = looks.at(-1);
  const isOpen = last?.reachable === true && last.answers !== true && !isWhole(last.t);
  const reason = isOpen
    ? 'it did not answer in the end, and its broker was not whole again'
    : `for ${seconds(untoldMs)} nobody could tell whether it answers`;
  const isTold = !isOpen && untoldMs <= UNTOLD_AT_MOST_MS;
  const resolution = Math.max(history.header.observeEveryMs, pingedEveryMs);
  if (silent === undefined) {
    const base = { subject, evidence: [], note: '' };
    return isTold
      ? { ...base, status: 'known', value: 0, resolution }
      : { ...base, status: 'unknown', reason };
  }
  const { from, until } = silent;
  const base = { subject, evidence: [from.position, until.position], resolution };
  const note = `${at(from)} to ${at(until)}; ${endOf(silent, looks, history)}${listedAs(silent, looks)}`;
  return isTold
    ? { ...base, status: 'known', value: lengthOf(silent), note }
    : { ...base, status: 'censored', atLeast: lengthOf(silent), note: `${note}; ${reason}` };
}

/** Whether it answered a call in a time: who is heard by some callers, and not by who pings, is not deaf. */
function callsAnsweredBy(
  machine: string,
  system: string,
  history: History,
): (from: number, until: number) => boolean {
  const times = history.header.workloads
    .filter((workload) => workload.system === system)
    .flatMap((workload) => probesOf(history, workload))
    .filter(({ outcome, answer }) => outcome === 'ok' && answer === machine)
    .map(({ settledAt }) => settledAt);
  return (from, until) => times.some((t) => t > from && t <= until);
}

function longest(looks: readonly Look[], holds: (look: Look) => boolean): Stretch | undefined {
  let current: Stretch | undefined;
  let found: Stretch | undefined;
  for (const look of looks) {
    current = holds(look) ? { from: current?.from ?? look, until: look } : undefined;
    if (current !== undefined && lengthOf(current) >= lengthOf(found)) found = current;
  }
  return found;
}

const lengthOf = (stretch: Stretch | undefined): number =>
  stretch === undefined ? 0 : Math.round(stretch.until.t - stretch.from.t);

/** What its watch says of itself: `through` which system it is asked, and how often. */
const saidIn = (looks: readonly Look[], word: 'through' | 'pingedEveryMs'): Fact | undefined =>
  looks.find(({ state }) => word in state)?.state[word];

/**
 * Whether its broker, or else every other system, had its full redundancy at a time, by what was last said of it;
 * undefined without any.
 */
function wholeness(
  { events }: History,
  system: string,
  broker: Fact | undefined,
): ((t: number) => boolean) | undefined {
  const others = Map.groupBy(
    events
      .of('redundancy')
      .filter((event) =>
        broker === undefined ? event.system !== system : event.system === broker,
      ),
    (event) => event.system,
  );
  if (others.size === 0) return undefined;
  return (t) =>
    [...others.values()].every((said) => said.findLast((event) => event.t <= t)?.full ?? false);
}

/** What made it hear again: a process that began anew, the end of a harm, or neither. */
function endOf({ until }: Stretch, looks: readonly Look[], { events }: History): string {
  const back = looks.find(({ t, answers }) => t > until.t && answers === true);
  if (back === undefined) return 'it did not answer again';
  const after = (t: number): boolean => t <= back.t && t > until.t - HEALED_BEFORE_MS;
  const healed = events.of('healed').filter(({ t }) => after(t));
  const restarted = looks.some(({ t, reachable }) => t > until.t && t < back.t && !reachable);
  if (restarted) return 'its restart ended that';
  return healed.length > 0 ? 'the end of the harm ended that' : 'it ended by itself';
}

/** What the product's own list of services said of it meanwhile, where its watch has read one. */
function listedAs({ from, until }: Stretch, looks: readonly Look[]): string {
  const said = looks
    .filter(({ t }) => t >= from.t && t <= until.t)
    .flatMap(({ state: { listed } }) => listed ?? []);
  if (said.length === 0) return '';
  const up = said.filter((state) => state === 'up').length;
  return `; the list of services said "up" in ${up} of ${said.length} looks`;
}

/** A server may need a moment after a harm is over. */
const HEALED_BEFORE_MS = 10_000;

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;
const at = ({ t }: Look): string => seconds(t);
