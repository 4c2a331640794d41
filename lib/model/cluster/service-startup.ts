import type { Clock } from '../../core/async/clock.ts';
import { eventually, type PollResult } from '../../core/async/eventually.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import { NO_WATCHDOG, WATCHDOG_GAP } from './fencing/cluster-manager.ts';
import type { Service, ServiceState } from './service.ts';

/** Words that products log when they exit with an error. */
export const ERROR_LINE =
  /\b(error|fatal|alert|emerg|panic|abort\w*|invalid|unknown|unrecognized|unexpected|fail\w*|bad)\b/i;

const WARNING = /(# |\[)warn(ing)?\b/i;

/** The name of a service's log file in the run folder. */
export const logName = ({ machine, name }: Pick<Service, 'machine' | 'name'>): string =>
  `${machine}-${name}.log`;

/**
 * Rejects if a service has exited, so that no wait continues. The error quotes the product's own
 * error, which is usually about a rejected configuration file.
 */
export async function assertRunning(service: Service): Promise<void> {
  const { running, exitCode } = await service.state();
  if (running) return;
  throw new HarnessError(
    'SERVICE_ENDED',
    `${service.machine}/${service.name} ${await describeExit(service, exitCode)}`,
    { hint: `See the end of ${logName(service)} in the folder of this run.` },
  );
}

export const LISTENS_WITHIN_MS = 60_000;

/** A server pauses for less than this during its start. */
const IDLE_MS = 5_000;

export interface StartupOptions {
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
  /** Whether a service has done no work for a time, in ms. If given, such a service is awaited no longer. */
  readonly isIdle?: ((service: Service, forMs: number) => boolean) | undefined;
}

/**
 * Waits up to a minute for a started service to accept connections, so that the next step of a
 * rolling fault does not begin while it is still starting. It also resolves if the service exits or
 * never listens: that is a result, which the run records later.
 */
export async function awaitStartup(
  service: Service,
  { clock, signal, isIdle }: StartupOptions,
): Promise<void> {
  const since = clock.now();
  const poll = async (): Promise<PollResult<true>> => {
    if (clock.now() - since >= IDLE_MS && isIdle?.(service, IDLE_MS)) return { done: true };
    const { running } = await service.state();
    const isOver = !running || service.port === undefined || (await service.reach()) === 'accepts';
    return isOver ? { done: true } : { state: 'it does not listen' };
  };
  const patience = { clock, signal, withinMs: LISTENS_WITHIN_MS, everyMs: 100 };
  await eventually(`${service.machine}/${service.name} listens`, poll, patience).catch(
    (error: unknown) => {
      if (!(error instanceof HarnessError) || error.code !== 'TIMEOUT') throw error;
    },
  );
}

/** `ended with code 1: Bad file format`. */
export async function describeExit(
  service: Service,
  exitCode: ServiceState['exitCode'],
): Promise<string> {
  const lines = await service.lastLines();
  const line = service.upgrade?.procedure.causeIn?.(lines) ?? errorLineIn(lines);
  return `ended with code ${exitCode}${line === undefined ? '' : `: ${line}`}`;
}

/**
 * The first error among the last log lines, with the next two lines, which often give the position
 * in a file. Errors are preferred to warnings, which do not end a process.
 */
export function errorLineIn(lines: readonly string[]): string | undefined {
  const reported = lines
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .slice(-20);
  const complaints = reported.filter((line) => ERROR_LINE.test(line));
  const fatal = complaints.find((line) => !WARNING.test(line)) ?? complaints[0];
  const first = fatal === undefined ? -1 : reported.indexOf(fatal);
  return first === -1 ? reported.at(-1) : reported.slice(first, first + 3).join(' / ');
}

/** Docker doubles its delay between restarts from 100 ms, so this many take at least 25 s. */
export const CRASH_LOOP_RESTARTS = 8;

const QUOTED_LINES = 10;

/** The error for a container of a user's project that does not start, with its last lines. */
export function exitedError(
  service: Pick<Service, 'machine' | 'name'>,
  what: string,
  lines: readonly string[],
): HarnessError {
  const last = lines.filter((line) => line.trim() !== '').slice(-QUOTED_LINES);
  const quoted =
    last.length === 0
      ? ', and printed nothing'
      : `:${last.map((line) => `\n    ${line}`).join('')}`;
  const message = `${service.name} ${what}${quoted}`;
  // This service may work on a real server, so this error code does not make the gate fail a
  // change.
  if (lines.some((line) => NO_WATCHDOG.test(line)))
    return new HarnessError('PROVISION', message, { hint: `${WATCHDOG_GAP}.` });
  const remedy = wantedRouteOut(lines.slice(-3 * QUOTED_LINES)) ? `${ROUTE_OUT_REMEDY} ` : '';
  return new HarnessError('SERVICE_ENDED', message, {
    hint: `${remedy}See the end of ${logName(service)} in the folder of this run.`,
  });
}

/**
 * Rejects if a container of a user's project has exited, or waits for a restart. It may still have
 * been running when Compose checked it, and would then be the reason why a cluster does not form or
 * is not steady.
 */
export async function assertNoneExited(services: readonly Service[]): Promise<void> {
  for (const service of services) {
    const { running, finished, exitCode } = await service.state();
    if (running || finished) continue;
    throw exitedError(service, `exited with code ${exitCode}`, await service.lastLines());
  }
}

/** What to do about a service of a user's project that needs a server outside it. */
export const ROUTE_OUT_REMEDY =
  'The machines have no route out. If a service downloads at its start, move that into its image or your playbook.';

/** The words of glibc, musl, curl, wget, apt, apk, Go, Node.js and Java. */
const FAILED_LOOKUP =
  /(could ?not|couldn't|can't|cannot|unable to|failed to) resolve|resolving '|name resolution|name or service not known|name does not resolve|bad address|no such host|unknown ?host|DNS lookup error|ENOTFOUND|EAI_AGAIN/i;

/** A name without a dot is more likely a misspelt service. */
const DOMAIN = /\w\.[a-z]{2,}\b/;

/** Whether a log line reports a host outside the project. The project's own names always resolve. */
export const isOutsideLookup = (line: string): boolean =>
  FAILED_LOOKUP.test(line) && DOMAIN.test(line);

const FAILED_DOWNLOAD =
  /(not|n't|unable to|failed to) (download|install|fetch http|(locate|select) package)|download failed|no matching distribution|network (is )?unreachable|ENETUNREACH|connect to (?!10\.|127\.|172\.|192\.168\.)\d+\.\d+\./i;

/** Whether the last lines of a service that has failed suggest that it needed a route out. */
export const wantedRouteOut = (lines: readonly string[]): boolean =>
  lines.some((line) => isOutsideLookup(line) || FAILED_DOWNLOAD.test(line));
