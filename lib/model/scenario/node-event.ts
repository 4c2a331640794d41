import { setFlagsFromString } from 'node:v8';
import { z } from 'zod';
import { messageOf } from '../../core/errors/errors.ts';
import { roundToMicrosecond } from '../../core/text/duration.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';
import { type Fact, facts } from '../../history/format/values.ts';
import type { EventOf } from '../../history/history.ts';
import type { Instant } from '../../history/instant.ts';
import type { Observation } from './system.ts';
import { describeTarget, type Target } from './target.ts';

/** Something that happens on a node. */
export type NodeEvent =
  /** A service logs a line that matches this regular expression. */
  | { readonly log: string }
  /** A node begins to report this role. */
  | { readonly role: 'primary' | 'replica' | 'none' }
  /** A node begins to report these values in its state. */
  | { readonly state: Readonly<Record<string, Fact>> }
  /** A service writes to a file with this path, which may be a glob. */
  | { readonly written: string }
  /** A service renames a file to this path, which may be a glob. */
  | { readonly renamed: string };

/** Makes a fault that is due wait for the next such event. */
export type AwaitedEvent = NodeEvent & {
  /** The machines and the service on which the event counts. By default, all. */
  readonly on?: Target;
  /** The longest wait, in ms. The fault is not injected after that, and the run cannot pass. */
  readonly withinMs?: number;
  /** The time from the event to the fault, in ms. By default, none. */
  readonly afterMs?: number;
};

/** Where an event happens. A log line and a file have a service, and a poll has a system. */
export interface EventPlace {
  readonly machine: string;
  readonly service?: string | undefined;
  readonly system?: string | undefined;
}

/** An event that has happened. Its time is that of the event, not that of its arrival. */
export interface SeenEvent extends Instant {
  readonly machine: string;
  /** The line, role, state or path, without secrets. */
  readonly what: string;
}

export interface NextEventOptions {
  readonly isAt: (place: EventPlace) => boolean;
  readonly withinMs: number;
  readonly signal?: AbortSignal | undefined;
}

export interface EventSource {
  /** The next such event. Undefined if none comes in time, or if the signal aborts. */
  next(event: NodeEvent, options: NextEventOptions): Promise<SeenEvent | undefined>;
}

/** The default of an event's `withinMs`. */
export const EVENT_WITHIN_MS = 60_000;

const path = z
  .string()
  .regex(/[^/]$/, 'expected the path of a file, such as /data/dump.rdb or wal/*')
  .exactOptional();

/** The kinds of event, for the schemas of schedules and of the step `wait`. */
export const eventFields = {
  log: z
    .string()
    .superRefine((source, context) => {
      const message = whyNotPattern(source);
      if (message !== undefined) context.addIssue({ code: 'custom', message });
    })
    .exactOptional()
    .describe('A service logs a line that matches this regular expression.'),
  role: z
    .enum(['primary', 'replica', 'none'])
    .exactOptional()
    .describe('A node reports this role. A node that does not answer has the role none.'),
  state: facts
    .refine((state) => Object.keys(state).length > 0, { error: 'expected a key and its value' })
    .exactOptional()
    .describe('A node reports all these values in its state.'),
  written: path.describe(
    'A service writes to this file. The path may have * and **. A relative path matches in any folder.',
  ),
  renamed: path.describe('A service renames a file to this path, which has the same form.'),
};

const KINDS = Object.keys(eventFields);

const kindsIn = (event: unknown): readonly string[] =>
  KINDS.filter((kind) => kind in Object(event));

/** Rejects an event of several kinds, or of none. */
export const hasOneKind = z.refine<object>((event) => kindsIn(event).length === 1, {
  error: ({ input }) =>
    `expected one of ${KINDS.join(', ')}, found ${kindsIn(input).join(', ') || 'none'}`,
});

export const nodeEventSchema = z.strictObject(eventFields).check(hasOneKind);

/** What this file needs of a fault or a step. */
interface Action {
  readonly kind: string;
  readonly settings: Readonly<Record<string, Fact>>;
}

interface Entry {
  readonly event?: AwaitedEvent;
  readonly fault: Action;
}

/** The event for which a valid step `wait` waits, if it is one. */
export function eventOfWait({ until, event }: Action['settings']): NodeEvent | undefined {
  if (until === 'primary' || until === 'replica') return { role: until };
  return typeof event === 'string' ? (JSON.parse(event) as NodeEvent) : undefined;
}

/** The events for which an entry waits: before it begins, and as the step `wait`. */
export const eventsOf = ({ event, fault }: Entry): readonly AwaitedEvent[] =>
  [event, fault.kind === 'wait' ? eventOfWait(fault.settings) : undefined].filter(
    (one) => one !== undefined,
  );

export const isOfFile = (event: NodeEvent): boolean => 'written' in event || 'renamed' in event;

/** The events of files for which a scenario waits. */
export const fileEventsIn = ({
  setup = [],
  schedule,
}: {
  readonly setup?: readonly { readonly step: Action }[] | undefined;
  readonly schedule: readonly Entry[];
}): readonly NodeEvent[] =>
  [...setup.map(({ step }) => ({ fault: step })), ...schedule].flatMap(eventsOf).filter(isOfFile);

/**
 * Compiles a user's pattern for V8's linear engine. With backtracking, one long line could block
 * the load and the healing of faults.
 */
export function linearPattern(source: string): RegExp {
  setFlagsFromString('--enable-experimental-regexp-engine');
  return new RegExp(source, 'l');
}

function whyNotPattern(source: string): string | undefined {
  if (source === '') return 'expected a regular expression, found an empty text';
  try {
    linearPattern(source);
    return undefined;
  } catch (error) {
    const reason = messageOf(error).split(': ').at(-1);
    return reason?.includes('linear time')
      ? 'expected a regular expression that runs in linear time: without backreferences, lookahead, (?i:) and counts above 16'
      : `expected a regular expression (${reason?.toLowerCase()}); write \\ before a literal + * ? ( or [`;
  }
}

const WILDCARDS: Readonly<Record<string, string>> = { '**/': '(?:.*/)?', '**': '.*', '*': '[^/]*' };

/** The regular expression for the absolute paths that the path of an event matches. */
export const pathPattern = (glob: string): string =>
  `${glob.startsWith('/') ? '^' : '/'}${glob.replaceAll(/\*\*\/?|[*.?+^$|\\()[\]{}]/g, (found) => WILDCARDS[found] ?? `\\${found}`)}$`;

/** Whether a poll shows the role or the state of an event. Products report many numbers as text. */
export function isReported(event: NodeEvent, { role, state }: Observation): boolean {
  if ('role' in event) return role === event.role;
  return (
    'state' in event &&
    Object.entries(event.state).every(
      ([key, value]) => key in state && String(state[key]) === String(value),
    )
  );
}

/** Describes an event as a noun, without secrets: `a change to the role primary on galera-1`. */
export function describeNodeEvent(event: AwaitedEvent): string {
  const on = event.on === undefined ? '' : ` on ${describeTarget(event.on)}`;
  return withoutSecrets(`${nounOf(event)}${on}`).text;
}

function nounOf(event: NodeEvent): string {
  if ('log' in event) return `a log line that matches /${event.log}/`;
  if ('written' in event) return `a write to ${event.written}`;
  if ('renamed' in event) return `a rename to ${event.renamed}`;
  return `a change to the ${describeReport(event)}`;
}

/** `role primary` or `state link down`. */
export const describeReport = (event: Extract<NodeEvent, { role: string } | { state: object }>) =>
  'role' in event
    ? `role ${event.role}`
    : `state ${Object.entries(event.state)
        .map(([key, value]) => `${key} ${value}`)
        .join(', ')}`;

/** The delay from an event to the effect of its fault, as the history has it. */
export const sinceEvent = (
  seen: SeenEvent | undefined,
  effect: Instant,
): Pick<EventOf<'injected'>, 'sinceEvent'> =>
  seen === undefined
    ? {}
    : {
        sinceEvent: {
          ms: roundToMicrosecond(effect.at - seen.at),
          resolutionMs: Math.ceil(effect.uncertaintyMs + seen.uncertaintyMs),
          machine: seen.machine,
          what: seen.what,
        },
      };
