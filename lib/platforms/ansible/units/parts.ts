import { allParts, type PlatformParts } from '../../../core/cluster/parts.ts';
import type { PlatformPlan } from '../../../core/cluster/platform-plan.ts';
import { ENTER, launcherName } from '../machines/guest.ts';

export const unitParts: PlatformParts = {
  has: [...allParts.filter((part) => part !== 'upgrade'), 'playbook'],
  reasons: { upgrade: 'a systemd unit has no image to replace' },
  remedy: 'Run your upgrade with the step `playbook`.',
};

export const shellOf: NonNullable<PlatformPlan['shellOf']> = (run, machine) => ({
  container: launcherName(run, machine),
  enter: ENTER,
});
