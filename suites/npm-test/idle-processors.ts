import { cpus } from 'node:os';

const LOOKS = 10;

/** Watches how many processors nobody uses: each call looks, and tells the average over the last ten looks. */
export function watchIdleProcessors(): () => number {
  const looks = [look()];
  return () => {
    looks.push(look());
    if (looks.length > LOOKS + 1) looks.shift();
    const [first, last] = [looks[0], looks.at(-1)];
    if (first === undefined || last === undefined) return 0;
    return ((last.idle - first.idle) / Math.max(1, last.all - first.all)) * last.processors;
  };
}

function look() {
  const times = cpus().map(({ times }) => times);
  return {
    idle: times.reduce((sum, { idle }) => sum + idle, 0),
    all: times.reduce(
      (sum, { user, nice, sys, idle, irq }) => sum + user + nice + sys + idle + irq,
      0,
    ),
    processors: times.length,
  };
}
