import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { TestProject } from 'vitest/node';
import { type HostWork, measureHost } from '../../lib/engine/host-work.ts';
import { setUp } from '../../lib/engine/set-up.ts';
import { changedFiles } from './changed-files.ts';
import { apart } from './claim-order.ts';
import { clustersCarried } from './clusters-carried.ts';
import { openDesk } from './desk.ts';
import { isAbout } from './is-about.ts';
import { limitFrom } from './limit.ts';

/** What workers must know so that their claims take turns. */
export interface Turns {
  /** Where they ask: desk.ts. */
  readonly desk: string;
  /** Whether time may run out before all claims have run. */
  readonly limited: boolean;
  /** Since 1970. */
  readonly day: number;
  readonly suites: readonly string[];
  /** Suites of something that differs from what ran before. */
  readonly changed: readonly string[];
}

declare module 'vitest' {
  interface ProvidedContext {
    turns: Turns;
  }
}

/** Set for the projects of one test run, which share a desk. */
const OPEN = 'BLACKSTART_TEST_TURNS';

const LOOKS_AT_HOST = 5;

/** For vitest's `globalSetup`. */
export async function setup(project: TestProject): Promise<(() => Promise<void>) | undefined> {
  const open = process.env[OPEN];
  if (open !== undefined) {
    project.provide('turns', JSON.parse(open));
    return undefined;
  }
  const root = project.vitest.config.root;
  const limit = limitFrom(process.env);
  // What every worker needs: two of them must not install an engine side by side.
  const folder = join(root, 'images');
  await setUp({ images: ['machine'], folder, env: process.env, progress: console.log });
  compileForWorkers(project);
  const looks: (HostWork | undefined)[] = [];
  while (looks.length < LOOKS_AT_HOST) looks.push(await measureHost());
  const atMost = clustersCarried(looks);
  console.log(`clusters at a time, by the speed of this host: at most ${atMost}`);
  const desk = await openDesk({ endsAt: limit?.endsAt ?? Infinity, atMost });
  const suites = apart(
    readdirSync(join(root, 'suites'))
      .filter((file) => file.endsWith('.test.ts'))
      .map((file) => file.replace('.test.ts', ''))
      .toSorted(),
  );
  const changes = changedFiles(root);
  const turns: Turns = {
    desk: desk.address,
    limited: limit !== undefined,
    day: Math.floor(Date.now() / 86_400_000),
    suites,
    changed: suites.filter((suite) => changes.some((file) => isAbout(suite, file))),
  };
  if (turns.limited)
    console.log(`suites that changed, and run first: ${turns.changed.join(', ') || 'none'}`);
  process.env[OPEN] = JSON.stringify(turns);
  project.provide('turns', turns);
  return async () => {
    delete process.env[OPEN];
    await desk[Symbol.asyncDispose]();
  };
}

const COMPILES_WITHIN_MS = 120_000;

/** Workers start together: each would compile the source anew, as Node keeps what it has compiled only when it ends. */
function compileForWorkers({ config: { root, execArgv, setupFiles } }: TestProject): void {
  const imports = setupFiles.map((file) => `--import=${pathToFileURL(file)}`);
  execFileSync(process.execPath, [...execArgv, ...imports, join(root, 'lib', 'index.ts')], {
    timeout: COMPILES_WITHIN_MS,
  });
}
