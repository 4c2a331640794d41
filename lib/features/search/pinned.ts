import type { Scenario } from '../../core/model/scenario.ts';
import { named } from '../../core/model/target.ts';
import { planFaults } from '../../run/phases/chaos/plan-faults.ts';

/**
 * The scenario with its seed's choices made explicit: the times, and the machines that are not
 * selected by role. Otherwise, dropping one fault would change the choices for the others.
 */
export function pinned(scenario: Scenario, seed: number): Scenario {
  const schedule = planFaults(scenario, seed).map(({ blow, jitterMs, whom }) => {
    const { when, target } = blow;
    const names = whom.by === 'seed' ? whom.machines : undefined;
    const selection = names === undefined ? target.selection : named(...names).selection;
    // The jitter after recovery stays random, because a file cannot express a fixed delay there.
    const time =
      'atMs' in when
        ? { when: { atMs: Math.round(when.atMs + jitterMs) }, jitterMs: 0 }
        : { when, jitterMs: blow.jitterMs };
    return { ...blow, ...time, target: { ...target, selection } };
  });
  return { ...scenario, schedule };
}
