import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { planBuilds, secondsLeft } from './build-plan.ts';

test('the longest build comes first, and an image without a measurement gets a medium build time', () => {
  const folder = mkdtempSync(join(tmpdir(), 'blackstart-plan-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'build-seconds.json'), '{"long":40,"short":2}');
  const names = planBuilds(folder, ['short', 'own', 'long']).map(({ name }) => name);
  expect(names).toEqual(['long', 'own', 'short']);
});

test('the remaining time is scaled by the speed of the finished builds', () => {
  const build = (name: string, usualSeconds: number) => ({ name, usualSeconds });
  // Four times slower than usual: 40 - 10 s and 20 s for the running builds, 20 s for the waiting
  // one.
  const soFar = {
    done: [{ ...build('a', 10), tookSeconds: 40 }],
    running: [
      { ...build('b', 10), forSeconds: 10 },
      { ...build('c', 5), forSeconds: 0 },
    ],
    waiting: [build('d', 5)],
    sideBySide: 2,
  };
  expect(secondsLeft(soFar)).toBe(35);
  expect(secondsLeft({ ...soFar, waiting: [build('d', 20)] })).toBe(80);
  expect(secondsLeft({ ...soFar, done: [] })).toBeUndefined();
});
