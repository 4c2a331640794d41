import {
  fixtureFolder,
  type PacemakerOptions,
  predictPacemakerLoss,
  requests,
  seconds,
  set,
} from '../../lib/index.ts';

/** Folders of fixtures/variants, without `pacemaker-`. */
export const variants = (...names: readonly string[]): PacemakerOptions => ({
  overlays: names.map((name) => fixtureFolder(`variants/pacemaker-${name}`)),
});

/** Within which another node serves, by the files. */
export const takeoverMs = (options: PacemakerOptions = {}): number =>
  predictPacemakerLoss('node', options).maxMs;

/** Recoveries take seconds: 50 ms are fine enough, and leave the processors to several clusters. */
export const pace = { on: 'pacemaker', ratePerSecond: 20, lanes: 2 };

export const timing = { steadyMs: seconds(1), stabilityMs: seconds(1), observeEveryMs: 200 };

export const pages = { workloads: [requests(pace)], timing };
export const rows = { workloads: [set({ ...pace, readEvery: 0 })], timing };

/** Of a scenario after which nothing brings the cluster back. */
export const noReturn = { timing: { ...timing, recoverWithinMs: seconds(2) } };
