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
