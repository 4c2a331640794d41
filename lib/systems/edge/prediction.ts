import { configTexts } from '../../core/config-texts.ts';
import { lastOf, type Reading } from '../../core/found-setting.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import type { PredictedPart, Prediction } from '../../core/prediction.ts';
import { CLOSE_PRIORITY } from './names.ts';
import { readHaproxy } from './read-haproxy.ts';
import { readKeepalived } from './read-keepalived.ts';
import { type CheckTimers, checkTimers } from './server-checks.ts';
import { type ScriptTimers, type VrrpTimers, vrrpTimers } from './vrrp-timers.ts';

/** What goes away, and how: processes that are gone refuse, machines that are gone are silent. */
export type EdgeLoss =
  /** The machine that holds the address: cleanly stopped, its processes killed, or without power. */
  | 'holder-stopped'
  | 'holder-killed'
  | 'holder-silent'
  /** HAProxy alone, where the address is: killed, or frozen. */
  | 'haproxy-killed'
  | 'haproxy-frozen'
  /** A backend: its process killed, its machine without power, or its process hanging. */
  | 'backend-killed'
  | 'backend-silent'
  | 'backend-hangs';

export interface EdgePredictionOptions {
  /** The operator's folders, each on top of the one before; fixtures/edge if they are not given. */
  readonly folders?: readonly string[] | undefined;
  /** VRRP priority of the machine that is to take over. */
  readonly backupPriority?: number;
  /** Whether $PREEMPT lets machines take the address of one with a lower priority; yes if it is not given. */
  readonly preempt?: boolean;
  /** The port of the proxy whose checks count; 80 if it is not given. */
  readonly port?: number | undefined;
}

/** Those of the first two machines: plan.ts. */
const HIGHEST_PRIORITY = 250;
const SECOND_PRIORITY = 150;
/** VRRP's own: 255 is for the owner of an address. */
const MOST_PRIORITY = 254;

/** A lane repeats a connection that nobody accepts after 500 ms, and waits 50 ms in between. */
const CLIENT_MS = 550;

/** One run of a check script, and one announcement. */
const NOISE_MS = 100;

/**
 * How long requests go wrong when a part of the edge is lost. The address and the backends are
 * noticed independently of each other: the later one counts.
 *
 * VRRP: RFC 5798 6.1 (version 3) and RFC 3768 6.1 (version 2): Master_Down_Interval. HAProxy:
 * configuration manual 5.2, fall, inter, fastinter; 4.2, timeout check.
 */
export function predictEdgeLoss(loss: EdgeLoss, options: EdgePredictionOptions = {}): Prediction {
  const texts = configTexts(options.folders ?? [fixtureFolder('edge')]);
  const keepalived = readKeepalived(texts);
  const isClose = lastOf(keepalived.settings, 'priority')?.value === CLOSE_PRIORITY;
  const backupPriority = isClose
    ? HIGHEST_PRIORITY - 1
    : (options.backupPriority ?? SECOND_PRIORITY);
  const timers = {
    ...vrrpTimers(keepalived, { priority: backupPriority, preempt: options.preempt ?? true }),
    ...checkTimers(readHaproxy(texts), options.port),
    backupPriority,
  };
  // Whatever is lost, clients reach nobody.
  const chains = hasAddress(keepalived) ? chainsOf(loss, timers) : [[never('virtual_ipaddress')]];
  const longest = chains.toSorted((one, other) => sum(other, 'maxMs') - sum(one, 'maxMs'))[0] ?? [];
  const parts = [...longest, part('clients back', 'connect timeout and back-off', 0, CLIENT_MS)];
  return {
    minMs: Math.max(...chains.map((chain) => sum(chain, 'minMs'))),
    maxMs: sum(parts, 'maxMs'),
    parts,
  };
}

const hasAddress = ({ settings }: Reading): boolean =>
  settings.some(({ section }) => section.endsWith(' / virtual_ipaddress'));

interface Timers extends VrrpTimers, CheckTimers {
  readonly backupPriority: number;
}

function chainsOf(loss: EdgeLoss, timers: Timers): readonly (readonly PredictedPart[])[] {
  switch (loss) {
    case 'holder-stopped':
      return [[skew(timers)], refused(timers)];
    case 'holder-killed':
      return [masterDown(timers), refused(timers)];
    case 'holder-silent':
      return [masterDown(timers), silent(timers)];
    case 'haproxy-killed':
      return [scriptFails(timers, () => NOISE_MS)];
    case 'haproxy-frozen':
      return [scriptFails(timers, ({ timeoutMs }) => timeoutMs)];
    case 'backend-killed':
      return [refused(timers)];
    case 'backend-silent':
      return [silent(timers)];
    case 'backend-hangs':
      return [hangs(timers)];
  }
}

/** Nothing was heard for so long since the last announcement, which was up to advert_int ago. */
const masterDown = (timers: Timers): readonly PredictedPart[] => [
  part(
    'detected',
    'advert_int',
    (timers.downAdverts - 1) * timers.advertMs,
    timers.downAdverts * timers.advertMs,
  ),
  skew(timers),
];

/** Whoever has the higher priority waits less, so that only one takes over. */
const skew = ({ skewMs }: Timers): PredictedPart =>
  part('decided', 'advert_int and priority', skewMs, skewMs + NOISE_MS);

/**
 * The next run is due within the interval, and the others follow; each takes its time to fail. One
 * that is due while the one before is still running is left out.
 */
function scriptFails(
  timers: Timers,
  costOf: (script: ScriptTimers) => number,
): readonly PredictedPart[] {
  const { script } = timers;
  if (script === undefined) return [never('track_script')];
  const { intervalMs, fall } = script;
  const costMs = costOf(script);
  const repeatMs = (Math.floor(costMs / intervalMs) + 1) * intervalMs;
  return [
    part('detected', 'vrrp_script interval', 0, intervalMs + costMs),
    part('detected', 'vrrp_script fall', (fall - 1) * intervalMs, (fall - 1) * repeatMs),
    ...addressMoves(timers, script),
  ];
}

/**
 * Without a weight the instance gives the address up. With one its priority is lower than it was beside that of the
 * others, who take the address only if theirs is higher then, and they preempt.
 */
function addressMoves(
  timers: Timers,
  { weight, preempt, preemptDelayMs }: ScriptTimers,
): readonly PredictedPart[] {
  if (weight === 0) return [skew(timers)];
  const failed = HIGHEST_PRIORITY + Math.min(weight, 0);
  const others = Math.min(timers.backupPriority + Math.max(weight, 0), MOST_PRIORITY);
  if (others > failed && preempt) {
    const looksOn = part('decided', 'preempt_delay', preemptDelayMs, preemptDelayMs);
    return [...(preemptDelayMs > 0 ? [looksOn] : []), ...masterDown(timers)];
  }
  return [never(others > failed ? 'nopreempt' : 'vrrp_script weight')];
}

const never = (knob: string): PredictedPart =>
  part('decided', knob, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);

/** Requests that meet it are passed to another server at once, or wait until it is marked down. */
const refused = (timers: Timers): readonly PredictedPart[] => checksFail(timers, 0);

/** Every check waits for its connection first. */
const silent = (timers: Timers): readonly PredictedPart[] => checksFail(timers, timers.connectMs);

/** The kernel accepts the connection of a check, and nobody answers it. */
const hangs = (timers: Timers): readonly PredictedPart[] => checksFail(timers, timers.answerMs);

function checksFail(
  { interMs, fastInterMs, fall }: Timers,
  costMs: number,
): readonly PredictedPart[] {
  return [
    part('detected', 'inter', 0, interMs),
    part('detected', 'fall', 0, (fall - 1) * fastInterMs),
    ...(costMs === 0 ? [] : [part('detected', 'timeout connect, timeout check', 0, fall * costMs)]),
  ];
}

const part = (
  name: PredictedPart['part'],
  knob: string,
  minMs: number,
  maxMs: number,
): PredictedPart => ({ part: name, knob, minMs, maxMs });

const sum = (parts: readonly PredictedPart[], end: 'minMs' | 'maxMs'): number =>
  parts.reduce((total, one) => total + one[end], 0);
