import type { CuredProject } from '../harness/cure-attached.ts';

/** The faults that were healed in attached projects, one on each line. */
export const curedLines = (all: readonly CuredProject[]): readonly string[] =>
  all.flatMap(({ project, cured, failed }) => [
    `${project} was detached${cured.length === 0 ? ': no fault was active' : ', healed:'}`,
    ...cured.map((what) => `  ${what}`),
    ...failed.map((what) => `  could not be healed: ${what}; next: blackstart clean`),
  ]);

export const isCured = (all: readonly CuredProject[]): boolean =>
  all.every(({ failed }) => failed.length === 0);
