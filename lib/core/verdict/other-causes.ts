import type { History } from '../history/events.ts';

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

/**
 * Names a fence device that cannot work in a run, and the remedy. A cluster that cannot fence takes nothing over. That
 * may explain any downtime, but no lost data or split brain, and a pass stands.
 */
export const fencingGapIn = ({ events }: History): string | undefined =>
  events.of('phase').find(({ fencingGap }) => fencingGap !== undefined)?.fencingGap;

/** Whether an assertion is unknown because of that device, and would otherwise have failed. */
export const isExcusedBy = (
  fencingGap: string | undefined,
  { because }: { readonly because: string },
): boolean => fencingGap !== undefined && because.endsWith(fencingGap);
