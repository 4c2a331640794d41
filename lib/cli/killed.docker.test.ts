import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { monotonicClock } from '../core/async/clock.ts';
import { seededRandom } from '../core/async/random.ts';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { ownerState } from '../platforms/docker/api/owner.ts';
import { setUp } from '../platforms/docker/setup/set-up.ts';
import { journalFolder } from '../run/recording/journal-file.ts';
import { newSeed } from '../run/run-id.ts';
import { leftBehind } from './testing/left-behind.ts';
import { type SpawnedBlackstart, spawnBlackstart } from './testing/spawn-blackstart.ts';

/** Each round kills two runs at random times. */
const ROUNDS = 4;
/** Covers fixtures/suites/havoc.ts from before its first container to after its last fault. */
const KILLED_WITHIN_MS = 14_000;

const seed = newSeed();
let docker: Docker;
let home = '';

beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  const folder = join(packageFolder, 'images');
  const names = ['machine', 'ledger'];
  ({ docker } = await setUp({ images: names, folder, env: process.env, progress: console.error }));
});
afterAll(() => rmSync(home, { recursive: true }));

const state = () => ({ XDG_STATE_HOME: join(home, 'state') });

function run(scenario: string): SpawnedBlackstart {
  const reports = join(home, 'reports');
  const words = ['run', scenario, '--suites', fixtureFolder('suites'), '--reports', reports];
  return spawnBlackstart(words, state());
}

/** The names of everything that still exists although its owner is dead. */
const remains = async (): Promise<readonly string[]> => [
  ...(await leftBehind(docker)),
  ...deadJournals(),
];

function deadJournals(): readonly string[] {
  const folder = journalFolder(state());
  if (!existsSync(folder)) return [];
  return readdirSync(folder).filter((name) => {
    const [, owner = ''] =
      readFileSync(join(folder, name), 'utf8').match(/"owner":"([^"]+)"/) ?? [];
    return ownerState(owner) !== 'alive';
  });
}

async function killAt(moment: number, victim: SpawnedBlackstart): Promise<void> {
  await monotonicClock.sleep(moment - monotonicClock.now());
  victim.child.kill('SIGKILL');
  const { code, output } = await victim.ended;
  expect(code, `it did not run until it was killed: ${output}`).toBe(null);
}

async function clean(): Promise<void> {
  const { code, output } = await spawnBlackstart(['clean'], state()).ended;
  expect(code, output).toBe(0);
}

/**
 * Starts two runs and kills them in turn. After each kill, only that run's leftovers are removed.
 */
async function round(first: number, second: number, cleaner: 'clean' | 'run'): Promise<void> {
  const victims = [run('havoc'), run('havoc')] as const;
  const startedAt = monotonicClock.now();
  await killAt(startedAt + first, victims[0]);
  await clean();
  expect(await remains(), 'after the first').toEqual([]);
  await killAt(startedAt + second, victims[1]);
  if (cleaner === 'clean') {
    await clean();
    expect(await remains(), 'after the second').toEqual([]);
    return;
  }
  const next = run('calm');
  await next.says('starting the ledger cluster');
  expect(await remains(), 'when the next run began').toEqual([]);
  next.child.kill('SIGKILL');
  await next.ended;
}

test('whenever a run is killed, the next command removes everything that it left', async () => {
  const random = seededRandom(seed, 'moments');
  // Each kill has its own part of the run, so that few rounds cover all of it.
  const momentIn = (part: number): number =>
    ((part + random.next()) * KILLED_WITHIN_MS) / (2 * ROUNDS);
  for (let number = 0; number < ROUNDS; number += 1) {
    const [first, second] = [momentIn(number), momentIn(ROUNDS + number)];
    await round(first, second, number % 2 === 0 ? 'clean' : 'run').catch((error: unknown) => {
      throw new Error(`round ${number + 1}, seed ${seed}`, { cause: error });
    });
  }
  await clean();
  expect(await remains()).toEqual([]);
});

test('a run is not affected when other runs are killed and cleaned up', async () => {
  const unharmed = run('calm');
  await unharmed.says('waiting for the cluster to be steady');
  const victim = run('havoc');
  await victim.says('injecting faults');
  victim.child.kill('SIGKILL');
  await victim.ended;
  await clean();
  expect(await remains()).toEqual([]);
  const { code, output } = await unharmed.ended;
  expect(code, output).toBe(0);
  expect(await remains()).toEqual([]);
});
