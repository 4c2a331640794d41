import type { Progress } from '../../../core/async/progress.ts';
import { imageName } from '../../../core/cluster/image-name.ts';
import { type PlannedBuild, secondsLeft } from './build-plan.ts';

/** Receives the progress of each build. */
export interface BuildReport {
  readonly begun: (name: string) => void;
  /** `step` as Docker counts it: 3/7. */
  readonly at: (name: string, step: string) => void;
  readonly done: (name: string) => void;
}

/** Reports the combined progress of several builds, with one line for each finished image. */
export function reportBuilds(
  planned: readonly PlannedBuild[],
  progress: Progress,
  now: () => number = () => performance.now(),
): BuildReport {
  const steps = new Map<string, string>();
  const startedAt = new Map<string, number>();
  const took = new Map<string, number>();
  const secondsOf = (name: string) => (now() - (startedAt.get(name) ?? now())) / 1_000;
  let sideBySide = 1;
  let activity = `building ${count(planned.length)}: ${planned.map(({ name }) => imageName(name)).join(', ')}`;

  const report = () =>
    progress(
      activity,
      [...steps].map(([name, step]) => `${imageName(name)} ${step}`.trim()).join(', '),
    );
  const left = () =>
    secondsLeft({
      done: planned.flatMap((build) => {
        const tookSeconds = took.get(build.name);
        return tookSeconds === undefined ? [] : { ...build, tookSeconds };
      }),
      running: planned
        .filter(({ name }) => steps.has(name))
        .map((build) => ({ ...build, forSeconds: secondsOf(build.name) })),
      waiting: planned.filter(({ name }) => !startedAt.has(name)),
      sideBySide,
    });

  return {
    begun: (name) => {
      startedAt.set(name, now());
      steps.set(name, '');
      sideBySide = Math.max(sideBySide, steps.size);
      report();
    },
    at: (name, step) => {
      steps.set(name, step);
      report();
    },
    done: (name) => {
      steps.delete(name);
      took.set(name, secondsOf(name));
      const remaining = planned.length - took.size;
      const about = left() ?? 0;
      activity = `image ${imageName(name)} is ready after ${secondsOf(name).toFixed(0)} s; ${
        remaining === 0 ? 'none left' : `${remaining} left, about ${about.toFixed(0)} s`
      }`;
      report();
    },
  };
}

const count = (images: number): string => (images === 1 ? 'one image' : `${images} images`);
