import type { HealedProject } from '../../../run/recording/heal-attached.ts';

/** The faults that were healed in attached projects, one on each line. */
export const healedProjectLines = (all: readonly HealedProject[]): readonly string[] =>
  all.flatMap(({ project, healed, failed }) => [
    `${project} was detached${healed.length === 0 ? ': no fault was active' : ', healed:'}`,
    ...healed.map((what) => `  ${what}`),
    ...failed.map((what) => `  could not be healed: ${what}; next: blackstart clean`),
  ]);

export const allHealed = (all: readonly HealedProject[]): boolean =>
  all.every(({ failed }) => failed.length === 0);
