import type { Capability } from '../core/capability.ts';
import { UsageError } from '../core/errors.ts';
import type { AnyFault, FaultSpec } from '../core/fault.ts';
import { scopeOf } from '../core/fault-scope.ts';
import type { HistoryEvent, Json, Proof } from '../core/history.ts';
import { describeTarget, type Target } from '../core/target.ts';
import type { Topology } from '../core/topology.ts';
import { type CheckedBlow, checkSchedule } from '../run/check-schedule.ts';
import { plannedBlow } from '../run/header.ts';
import type { Stage } from '../run/stage.ts';
import { type Steps, type StrikeOptions, strike, whomNow } from '../run/strike.ts';
import { type Harm, isCalled, type Meant, overlapping, whomOf, wordsOfHarm } from './harm.ts';

/** A request to inject a fault. `words` is the same in scenario file syntax, for the history. */
export interface BlowOrder {
  readonly fault: FaultSpec;
  readonly target: Target;
  readonly words: Json;
}

/** The current state of an injected fault, as plain data. */
export interface Struck {
  /** Counted from 1, as shown to the user. */
  readonly number: number;
  readonly fault: string;
  readonly whom: string;
  readonly note?: string;
  readonly lastsMs: number;
  /** Evidence that the fault took effect or, after healing, that it is gone. */
  readonly proofs: readonly Proof[];
}

/** Injects and heals faults while a cluster is running. */
export interface Blows {
  /** Resolves when the fault is injected and verified. The fault stays active. */
  strike(order: BlowOrder): Promise<Struck>;
  /** Heals the faults that match a number, a kind or a machine, or all active faults. */
  heal(what: string | undefined): Promise<readonly Struck[]>;
  /** Heals all faults and waits until they are gone. Never rejects. */
  end(): Promise<void>;
  /**
   * Milliseconds without an active fault, since the last heal or since the cluster became ready.
   */
  calmForMs(): number;
}

/** Why the machines lack a capability, and how to get it. */
export interface Withheld {
  readonly because: string;
  readonly cure: string;
}

/** Returns why a fault cannot be injected into its targets, or undefined if it can. */
export type Refusal = (fault: FaultSpec, meant: Meant) => UsageError | undefined;

export interface BlowsOptions {
  readonly topology: Topology;
  readonly faults: readonly AnyFault[];
  readonly withheld: ReadonlyMap<Capability, Withheld>;
  readonly refusal?: Refusal;
}

/** Creates the fault control of a running cluster, with no active faults. */
export function blowsByHand({ striking }: Stage, options: BlowsOptions): Blows {
  const { clock, timeline, recorder } = striking;
  const beganAt = clock.now();
  const harms = new Set<Harm>();
  let count = 0;
  let lastOverAt = beganAt;

  const begin = ({ fault, target, words }: BlowOrder): Harm => {
    const when = { atMs: Math.round(clock.now() - beganAt) };
    const checked = checkedAlone({ when, jitterMs: 0, fault, target }, options);
    const steps = whomNow(target, striking);
    if (steps.length === 0) throw nobody(target, striking);
    const { service, note } = scopeOf(checked.fault, target);
    const meant = { fault: fault.kind, machines: steps.flat(), service, note };
    const refused = options.refusal?.(fault, meant);
    if (refused !== undefined) throw refused;
    const other = overlapping(meant, [...harms]);
    if (other !== undefined) {
      throw new UsageError(`this fault is already active: ${wordsOfHarm(other, clock.now())}`, {
        hint: `blackstart heal ${other.number} heals it.`,
      });
    }
    const index = count;
    count += 1;
    const blow = plannedBlow(checked.blow);
    recorder.record({ t: timeline.now(), type: 'ordered', index, blow, words });
    const cure = new AbortController();
    const harm: Harm = {
      ...{ ...meant, number: index + 1, lastsMs: fault.lastsMs, since: clock.now() },
      ...watched(checked, index, steps, { ...striking, cure: cure.signal }),
      cure: () => cure.abort(),
    };
    harms.add(harm);
    const forget = () => {
      harms.delete(harm);
      lastOverAt = clock.now();
    };
    harm.over.then(forget, forget);
    return harm;
  };
  return {
    strike: async (order) => {
      const harm = begin(order);
      return told(harm, await harm.injected);
    },
    heal: async (what) => {
      const chosen = [...harms].filter((harm) => what === undefined || isCalled(harm, what));
      if (chosen.length === 0) throw nothingToHeal(what, [...harms], clock.now());
      for (const harm of chosen) harm.cure();
      return Promise.all(chosen.map(async (harm) => told(harm, await harm.over)));
    },
    end: async () => {
      for (const harm of harms) harm.cure();
      await Promise.allSettled([...harms].map(({ over }) => over));
    },
    calmForMs: () => (harms.size === 0 ? clock.now() - lastOverAt : 0),
  };
}

/** Injects a fault and follows its progress through the events that it records. */
function watched(
  checked: CheckedBlow,
  index: number,
  steps: Steps,
  options: StrikeOptions,
): Pick<Harm, 'injected' | 'over'> {
  const injected = Promise.withResolvers<readonly Proof[]>();
  const healed: Proof[] = [];
  const record = (event: HistoryEvent): void => {
    options.recorder.record(event);
    if (event.type === 'injected') injected.resolve(event.proofs);
    if (event.type === 'healed') healed.push(...event.proofs);
  };
  const over = strike(checked, index, steps, { ...options, recorder: { record } }).then(() => {
    injected.resolve([]);
    return healed;
  });
  over.catch(injected.reject);
  injected.promise.catch(() => 'reported to the caller that injected the fault');
  return { injected: injected.promise, over };
}

const told = (harm: Harm, proofs: readonly Proof[]): Struck => ({
  number: harm.number,
  fault: harm.fault,
  whom: whomOf(harm),
  ...(harm.note === undefined ? {} : { note: harm.note }),
  lastsMs: harm.lastsMs,
  proofs,
});

/** Validates a single fault. Errors omit its position, because there is no schedule here. */
function checkedAlone(
  blow: CheckedBlow['blow'],
  { topology, faults, withheld }: BlowsOptions,
): CheckedBlow {
  try {
    const [checked] = checkSchedule({ schedule: [blow], topology }, faults);
    if (checked === undefined) throw new RangeError('the checked schedule is empty');
    assertOffered(checked, withheld);
    return checked;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const message = error.message.replace(/^fault 1(: |, )/, '');
    throw new UsageError(message, { hint: error.hint, cause: error });
  }
}

function assertOffered({ fault }: CheckedBlow, withheld: ReadonlyMap<Capability, Withheld>): void {
  const missing = fault.needs.flatMap((need) => withheld.get(need) ?? []);
  if (missing.length === 0) return;
  const why = new Set(missing.map(({ because }) => because));
  throw new UsageError(`${fault.kind}: ${[...why].join('; ')}`, {
    hint: [...new Set(missing.map(({ cure }) => cure))].join(' '),
  });
}

/** The error for a role that no machine currently has. */
function nobody(target: Target, { observations }: StrikeOptions): UsageError {
  const claims = [...observations()].flatMap(([system, seen]) =>
    [...seen].map(
      ([machine, { reachable, role }]) =>
        `${machine} ${reachable ? wordOf(role) : 'unreachable'}${observations().size > 1 ? ` in ${system}` : ''}`,
    ),
  );
  return new UsageError(
    `${describeTarget(target)}: expected a machine that has this role now, found none`,
    {
      hint: `Current roles: ${claims.join(', ')}.`,
    },
  );
}

const wordOf = (role: string): string => (role === 'unknown' ? 'with an unknown role' : role);

function nothingToHeal(what: string | undefined, harms: readonly Harm[], now: number): UsageError {
  if (harms.length === 0) {
    return new UsageError('there is no active fault to heal', {
      hint: 'blackstart status shows the earlier faults.',
    });
  }
  return new UsageError(`expected an active fault, found '${what}'`, {
    hint: `Active faults: ${harms.map((harm) => wordsOfHarm(harm, now)).join('; ')}.`,
  });
}
