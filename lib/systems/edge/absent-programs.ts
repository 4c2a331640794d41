import { basename } from 'node:path';
import type { FoundSetting } from '../../core/found-setting.ts';
import { nearest } from '../../core/nearest.ts';

/** The replacement for a check that cannot work in a run. */
export const ASKS_NOBODY = 'script "/bin/true"';

/** Process names, as in the process table. */
const OF_THE_EDGE = ['haproxy', 'keepalived', 'nginx'];
const OF_A_CONTROLLER = [
  ...OF_THE_EDGE,
  ...['mariadbd', 'beam.smp', 'redis-server', 'redis-sentinel', 'memcached', 'uwsgi'],
];

/** `killall -0 sshd`, `pidof sshd`, `pgrep -x sshd`, with or without an output redirect. */
const LOOKS_FOR =
  /^(?:\S*\/)?(?:killall|pidof|pgrep|pkill)(?: +-\S+)* +([\w./-]+) *(?:[\d&]?>[^|;]*)?$/;

/**
 * The programs that run next to keepalived, from the scenario's own file. Only controllers have a
 * virtual IP for the database.
 */
export const programsBeside = (own: readonly FoundSetting[]): readonly string[] =>
  own.some(({ section }) => section === 'vrrp_instance database') ? OF_A_CONTROLLER : OF_THE_EDGE;

/**
 * Whether a script checks for a process that the user's machines may run but those of a run do not.
 * A misspelled name of an existing process does not count, because that check also fails in
 * production.
 */
export function looksForAbsent(script: string, programs: readonly string[]): boolean {
  const path = LOOKS_FOR.exec(script)?.[1];
  return path !== undefined && nearest(basename(path).toLowerCase(), programs) === undefined;
}
