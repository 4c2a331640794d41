import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { Service } from '../../model/cluster/service.ts';
import { describeExit } from '../../model/cluster/service-startup.ts';
import { type FaultContext, type FaultSpec, fault } from '../../model/scenario/fault.ts';
import type { EventPlace } from '../../model/scenario/node-event.ts';
import {
  describeNodeEvent,
  describeReport,
  eventOfWait,
  isReported,
  nodeEventSchema,
} from '../../model/scenario/node-event.ts';
import type { NodeEvent } from '../../model/scenario/schedule.ts';
import {
  commandOf,
  commandOptions,
  commandSettings,
  couldNotRun,
  fieldsOf,
  hasSucceeded,
  optionsOfCommand,
  scriptNameOf,
  settingsOfCommand,
} from './command.ts';
import {
  DEFAULT_WITHIN_MS,
  failed,
  nothingToHeal,
  type Outcome,
  stepInServices,
  unneeded,
  withinOption,
  withinSetting,
} from './step.ts';

const condition = z.enum(['listening', 'stopped', 'primary', 'replica']);

/** Waits until every targeted service is in a state, has had an event, or until a command succeeds in it. */
export const wait = recipe({
  word: 'wait',
  options: z.strictObject({
    until: z
      .union([condition, nodeEventSchema], {
        error: `expected ${condition.options.join(', ')} or an event such as { log: ready }`,
      })
      .exactOptional()
      .describe(
        'The service accepts connections, has exited, reports a role, or has an event. A role or a state may already hold. Default: listening, unless there is a command.',
      ),
    ...commandOptions.shape,
    withinMs: withinOption,
  }),
  make: ({ until, withinMs = DEFAULT_WITHIN_MS, ...options }): FaultSpec => {
    const command = settingsOfCommand(options);
    const hasCommand = commandOf(command) !== undefined;
    if (hasCommand && until !== undefined)
      throw new UsageError('expected until or a command, found both', { hint: 'Write two steps.' });
    const awaited = hasCommand
      ? command
      : typeof until === 'object'
        ? { event: JSON.stringify(until) }
        : { until: until ?? 'listening' };
    return {
      kind: 'wait',
      settings: { ...awaited, withinMs },
      lastsMs: 0,
      ...scriptNameOf(options),
    };
  },
});

const settingsSchema = commandSettings.extend({
  until: condition.exactOptional(),
  /** Settings are scalars, so this is JSON. */
  event: z.string().exactOptional(),
  withinMs: withinSetting,
});

type Settings = z.output<typeof settingsSchema>;

export const waitStep = fault({
  kind: 'wait',
  builder: wait,
  affects: 'services',
  needs: [],
  settings: settingsSchema,
  optionsOf: ({ event, ...settings }) => ({
    ...(event !== undefined && { until: JSON.parse(event) }),
    ...optionsOfCommand(settings),
  }),
  inject: async (context, settings) => {
    const event = eventOfWait(settings);
    return stepInServices(context, (service) =>
      event
        ? awaitEvent(service, context, { ...settings, event })
        : awaitCondition(service, context, settings),
    );
  },
  heal: nothingToHeal,
});

async function awaitEvent(
  service: Service,
  context: FaultContext,
  { event, withinMs }: { readonly event: NodeEvent; readonly withinMs: number },
): Promise<Outcome> {
  const { events, signal } = context;
  const isAt = ({ machine, service: name = service.name, system = service.system }: EventPlace) =>
    machine === service.machine && name === service.name && system === service.system;
  const done = new AbortController();
  const ending = AbortSignal.any([done.signal, signal ?? []].flat());
  using _watch = { [Symbol.dispose]: () => done.abort() };
  const next = events.next(event, { isAt, withinMs, signal: ending });
  const first = await checkReport(service, context, event);
  if (first !== undefined && first.failure === undefined) return first;
  const seen = await next;
  if (seen !== undefined) return { observed: seen.what };
  if (signal?.aborted === true) return failed('the wait was interrupted');
  const last = await checkReport(service, context, event);
  if (last !== undefined && last.failure === undefined) return last;
  const what =
    'role' in event ? `it was not ${event.role}` : `${describeNodeEvent(event)} did not come`;
  const why = last === undefined ? '' : `: ${last.failure}`;
  return { ...failed(`${what} within ${formatMs(withinMs)}${why}`), timedOut: true };
}

/** Whether a service has a role or a state now. Undefined for other events. */
async function checkReport(
  service: Service,
  { observations }: FaultContext,
  event: NodeEvent,
): Promise<Outcome | undefined> {
  if (!('role' in event || 'state' in event)) return undefined;
  const down = await whyDown(service);
  // The last poll may be older than the exit.
  if (down !== undefined && !('role' in event && event.role === 'none')) return failed(down);
  const seen = observations().get(service.system)?.get(service.machine);
  if (seen !== undefined && isReported(event, seen)) return { observed: describeReport(event) };
  return failed(
    'role' in event
      ? `its role is ${seen?.role ?? 'unknown'}`
      : `it has the ${describeReport({ state: seen?.state ?? {} })}`,
  );
}

async function whyDown(service: Service): Promise<string | undefined> {
  const { running, exitCode } = await service.state();
  if (running) return undefined;
  return exitCode === undefined ? 'it does not run' : `it ${await describeExit(service, exitCode)}`;
}

const POLL_EVERY_MS = 200;
/** A product's own tools are slow to start, and would take CPU time from the cluster. */
const COMMAND_EVERY_MS = 1_000;

async function awaitCondition(
  service: Service,
  context: FaultContext,
  settings: Settings,
): Promise<Outcome> {
  const { clock, signal } = context;
  const { withinMs, until } = settings;
  const endsAt = clock.now() + withinMs;
  const everyMs = until === undefined ? COMMAND_EVERY_MS : POLL_EVERY_MS;
  for (;;) {
    const last = await poll(service, context, settings, endsAt - clock.now());
    if (last.failure === undefined || last.notTried === true) return last;
    if (signal?.aborted === true) return { ...last, ...failed('the wait was interrupted') };
    if (clock.now() + everyMs >= endsAt) {
      const what = until === undefined ? 'the command did not succeed' : `it was not ${until}`;
      const late = `${what} within ${formatMs(withinMs)}: ${last.failure}`;
      return { ...last, ...failed(late), timedOut: true };
    }
    await clock.sleep(everyMs);
  }
}

/** One check. A failure means that the condition does not hold yet. */
async function poll(
  service: Service,
  { signal }: FaultContext,
  settings: Settings,
  withinMs: number,
): Promise<Outcome> {
  const { until, user } = settings;
  if (until === 'stopped')
    return (await service.state()).running ? failed('it runs') : { observed: 'it does not run' };
  const down = await whyDown(service);
  if (down !== undefined) return failed(down);
  const command = commandOf(settings);
  if (command !== undefined) {
    const result = await service.run(command, { withinMs, user, signal });
    const observed = result.exitCode === undefined ? 'it hangs' : `exit code ${result.exitCode}`;
    // Docker reports the same codes if the container exits while the command starts.
    if (couldNotRun(result, settings) && (await service.state()).running) {
      const why = `the command could not be run (${observed})`;
      return { ...fieldsOf(result), ...failed(why), notTried: true };
    }
    return {
      ...fieldsOf(result),
      ...(hasSucceeded(result, settings) ? { observed } : failed(observed)),
    };
  }
  if (service.port === undefined) return unneeded('it runs, and has no port');
  const answer = await service.reach();
  const observed = `port ${service.port} ${answer}`;
  return answer === 'accepts' ? { observed } : failed(observed);
}
