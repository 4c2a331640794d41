import type { ZodType } from 'zod';
import type { Clock } from '../../core/async/clock.ts';
import type { Random } from '../../core/async/random.ts';
import type { Recipe } from '../../core/schema/recipe.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import type { Fact } from '../../history/format/values.ts';
import type { Instant } from '../../history/instant.ts';
import type { StepResult } from '../../history/step-result.ts';
import type { Capability } from '../cluster/capability.ts';
import type { Machine } from '../cluster/machine.ts';
import type { NetworkObserver, OpenLinks } from '../cluster/network.ts';
import {
  assertParts,
  capabilitiesIn,
  type Need,
  type Part,
  partsFor,
  type Targets,
} from '../cluster/parts.ts';
import type { RunPlaybook } from '../cluster/playbook.ts';
import type { ApplyRevision, Revisions } from '../cluster/revision.ts';
import type { BringIn, Roster } from '../cluster/roster.ts';
import type { Service, ServiceState } from '../cluster/service.ts';
import type { EventSource } from './node-event.ts';
import type { Redundancy } from './system.ts';
import type { Candidates, ReportedState, Target } from './target.ts';
import type { BegunChange, LoadChange } from './workload.ts';

/** A fault as plain data in a schedule: its kind and settings. */
export interface FaultSpec {
  readonly kind: string;
  readonly settings: Readonly<Record<string, Fact>>;
  /** The time from the injection to the heal. */
  readonly lastsMs: number;
  /** The name of the file that a step's command was read from. It is only for reports. */
  readonly script?: string | undefined;
}

/**
 * The duration of a fault that has none set. It lasts until it is healed explicitly, or for one
 * day.
 */
export const UNTIL_HEALED_MS = 24 * 3_600_000;

/** What healing a fault may access. The heal may run in a later process than the injection. */
export interface HealContext<N extends Need = never> extends Targets<N> {
  readonly clock: Clock;
  /** Unique to this injection. It names the rules and other resources that the fault creates. */
  readonly id: string;
  /** The machines that are not targets. */
  readonly others: readonly Machine[];
}

/** What injecting a fault may access. */
export interface FaultContext<N extends Need = never> extends HealContext<N> {
  /** The network position of the clients. */
  readonly clients: NetworkObserver;
  /** For faults that target the peer that a machine reports. */
  readonly reportedState: ReportedState;
  /** Randomness for this injection only, derived from the seed of the run. */
  readonly random: Random;
  /** Returns the latest observations of each system's machines. */
  readonly observations: () => Candidates['observations'];
  readonly events: EventSource;
  /** Set if the fault follows an event. It must not lose time, and its target may still be starting. */
  readonly followsEvent?: boolean | undefined;
  /** The links, if they have been probed during the wait for that event, and not changed since. */
  readonly links?: OpenLinks | undefined;
  /** A system's redundancy by its latest observations. Undefined before the load has started. */
  readonly redundancyOf?: ((system: string) => Redundancy | undefined) | undefined;
  /**
   * The services that must run at the end, with their states before any fault. One that is left
   * stopped on purpose is removed.
   */
  readonly expectedServices: Map<Service, ServiceState>;
  readonly writeData?: WriteData | undefined;
  /** Set if the platform has the part `playbook`. */
  readonly playbook?: RunPlaybook | undefined;
  /** Set if the platform has the part `apply`, and does not use a playbook for it. */
  readonly apply?: ApplyRevision | undefined;
  readonly revisions?: Revisions | undefined;
  /** Undefined before the load has started. */
  readonly changeLoad?: ((change: LoadChange) => Promise<BegunChange>) | undefined;
  /** This and the next one are set if the platform has the part `members`. */
  readonly roster?: Roster | undefined;
  readonly bringIn?: BringIn | undefined;
  /** The service that the target names. */
  readonly service?: string | undefined;
  /** Aborts when a step or a wait must end early. */
  readonly signal?: AbortSignal | undefined;
}

/** Writes new records, which are checked at the end. Then the nodes that are up trim their logs. */
export type WriteData = (request: {
  readonly system: string;
  readonly mib: number;
  readonly signal: AbortSignal;
  readonly isUp: (machine: string) => boolean;
}) => Promise<{ readonly mib: number; readonly error?: string; readonly untrimmed?: string }>;

/** A fault that has been injected. With several targets, `at` is the time of the first. */
export interface ActiveFault extends Instant {
  /**
   * Proves that the fault is in effect, by observing it independently of the code that injected it.
   */
  prove(): Promise<readonly Proof[]>;
  /**
   * Proves that the fault is over, using only what the harness controls: the process was started,
   * the power is on, the rule is gone. Whether the product serves again is a result of the test,
   * and not part of this proof.
   */
  proveHealed(): Promise<readonly Proof[]>;
  /** For a step: does its work. The step lasts until this resolves. */
  perform?(): Promise<readonly StepResult[]>;
}

/**
 * One kind of fault, with settings S. It knows about machines and services, but not about products.
 */
export interface Fault<S = unknown, N extends Need = never> {
  readonly kind: string;
  /** How suites and scenario files create it. */
  readonly builder: { readonly recipe: Recipe<FaultSpec> };
  /** What it affects. A machine fault affects every service on the machine. */
  readonly affects: 'machines' | 'services';
  /** The compiler lets it use only these parts of its targets. A platform without them refuses it. */
  readonly needs: readonly N[];
  /** Set if it affects only the data that services keep on disk. */
  readonly needsData?: true;
  /** What some settings need in addition. */
  readonly alsoNeeds?: (settings: S) => readonly Need[];
  readonly settings: ZodType<S>;
  /** The options of its builder that give these settings. Absent if they have the same form. */
  readonly optionsOf?: (settings: S) => object;
  inject(context: FaultContext<NoInfer<N>>, settings: S): Promise<ActiveFault>;
  /**
   * Heals the fault, knowing only its targets. It is registered before the injection, and may run
   * more than once or in another process. It must be correct after a partial injection.
   */
  heal(context: HealContext<NoInfer<N>>, settings: S): Promise<void>;
}

/** A fault with validated settings, so that one schedule can hold faults of different kinds. */
export interface ConfiguredFault {
  readonly kind: string;
  readonly affects: Fault['affects'];
  readonly needs: readonly Capability[];
  readonly parts: readonly Part[];
  inject(context: FaultContext): Promise<ActiveFault>;
  heal(context: HealContext): Promise<void>;
}

/** A fault without its settings type, for the list of all faults. */
export interface AnyFault {
  readonly kind: string;
  readonly recipe: Recipe<FaultSpec>;
  readonly needs: readonly Capability[];
  readonly parts: readonly Part[];
  readonly needsData?: true | undefined;
  readonly optionsOf?: (settings: FaultSpec['settings']) => object;
  /** Validates the settings. Throws a ZodError if they are invalid. */
  bind(settings: FaultSpec['settings']): ConfiguredFault;
}

/** Defines a fault together with the schema of its settings. */
export function fault<S, N extends Need = never>(definition: Fault<S, N>): AnyFault {
  const { kind, needs, needsData, affects, builder, optionsOf } = definition;
  return {
    kind,
    recipe: builder.recipe,
    needs: capabilitiesIn(needs),
    parts: partsFor(needs),
    needsData,
    ...(optionsOf && { optionsOf: (raw) => optionsOf(definition.settings.parse(raw)) }),
    bind: (raw) => {
      const settings = definition.settings.parse(raw);
      const all = [...needs, ...(definition.alsoNeeds?.(settings) ?? [])];
      return {
        kind,
        affects,
        needs: capabilitiesIn(all),
        parts: partsFor(all),
        inject: async (context) => {
          assertParts(context, needs);
          return definition.inject(context, settings);
        },
        heal: async (context) => {
          assertParts(context, needs);
          await definition.heal(context, settings);
        },
      };
    },
  };
}

/** What a fault affects on the machines of its target. */
interface FaultScope {
  /** Only this service; absent if the fault affects all of them. */
  readonly service?: string;
  /** A note for the user that the fault affects more than the service that the target names. */
  readonly note?: string;
}

/**
 * A network, power, disk or clock fault cannot be limited to one service. Such a target is not
 * rejected, because its service still selects machines, and existing scenario files rely on that.
 */
export function scopeOf(
  { kind, affects }: Pick<ConfiguredFault, 'kind' | 'affects'>,
  { service }: Target,
): FaultScope {
  if (service === undefined) return {};
  if (affects === 'services') return { service };
  return {
    note: `${kind} affects the whole machine, not only ${service}. To affect one service, use a fault such as kill, pause or reset.`,
  };
}
