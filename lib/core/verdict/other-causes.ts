import { DISKLESS_SBD } from '../cluster/fencing/cluster-manager.ts';
import type { History } from '../history/events.ts';
import { runLimitIn } from '../history/run-limit.ts';
import type { Measure } from './measure.ts';

/**
 * Says that an AppArmor profile of the host confined a service, if one did. The profile may have caused any failure.
 * It only denies access, so a pass stands.
 */
export function confinementIn({ events }: History): string | undefined {
  const [first] = events.of('phase').flatMap(({ confined = [] }) => confined);
  return (
    first &&
    `the AppArmor profile ${first.profile} of this host confined ${first.service} (\`blackstart doctor\` has the remedy)`
  );
}

/** Names a fence device that cannot work in a run, and the remedy. A pass stands. */
export const fencingGapIn = ({ events }: History): string | undefined =>
  events.of('phase').find(({ fencingGap }) => fencingGap !== undefined)?.fencingGap;

/** What a run lacks and a real deployment has: a fence device, room for the load, or an endpoint. */
export const runGapIn = (history: History): string | undefined =>
  fencingGapIn(history) ?? runLimitIn(history);

/**
 * A cluster that cannot fence takes nothing over. That may explain any downtime, but no lost data or split brain.
 * With diskless SBD it may explain those too: the others only wait, and then assume that the node has reset itself.
 */
export const mayExplain = (
  fencingGap: string | undefined,
  { kind }: Pick<Measure, 'kind'>,
): boolean =>
  fencingGap !== undefined && (kind === 'timing' || fencingGap.startsWith(DISKLESS_SBD));

/** Whether an assertion is unknown because of that device, and would otherwise have failed. */
export const isExcusedBy = (
  fencingGap: string | undefined,
  { because }: { readonly because: string },
): boolean => fencingGap !== undefined && because.endsWith(fencingGap);

/** What no run with BMCs can show. They take their login from the project, and so they accept a wrong one too. */
export const assumedBmcsIn = ({ header }: History): readonly string[] =>
  header.topology.settings['bmcs'] === undefined
    ? []
    : ['your real BMCs may have other addresses or logins: the run took them from `bmcs`'];
