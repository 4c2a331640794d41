import { basename } from 'node:path';
import { type RunnerTask, type RunnerTestCase, type RunnerTestFile, TestRunner } from 'vitest';
import { askDesk, type Turn } from './ask-desk.ts';
import { rankOf, rankOfAll } from './claim-order.ts';
import { measured } from './measured.ts';
import type { Waiting } from './next-claim.ts';
import { NOT_RUN } from './test-result.ts';
import type { Turns } from './turns.ts';
import { usualMs } from './usual-duration.ts';

/** Processors that a claim takes while it is measured, by the first word of its suite: what histories of a whole run say. */
const DEMANDS: Readonly<Record<string, number>> = {
  ...{ control: 1.3, messaging: 0.6, rabbitmq: 0.45, ceph: 0.4, etcd: 0.4, galera: 0.4 },
  ...{ edge: 0.2, redis: 0.2, ledger: 0.15, memcached: 0.15 },
};
const USUAL_DEMAND = 0.5;

/** Runs the claims of a suite, each when it is its turn among those of all suites. */
// biome-ignore lint/style/noDefaultExport: where vitest looks for a runner
export default class ClaimRunner extends TestRunner {
  readonly #claims = new Map<string, Waiting>();
  #turn: Turn | undefined;

  onBeforeRunFiles(files: RunnerTestFile[]): void {
    measured.subscribe(() => this.#turn?.measured());
    const turns: Turns = this.injectValue('turns');
    for (const { filepath, tasks } of files) {
      const claims = claimsOf(basename(filepath, '.test.ts'), tasks, turns);
      for (const [id, claim] of claims) this.#claims.set(id, claim);
      const rank = ({ id }: RunnerTask) => claims.get(id)?.rank ?? 0;
      tasks.sort((one, other) => rank(one) - rank(other));
    }
  }

  override async onBeforeRunTask(test: RunnerTestCase): Promise<void> {
    await super.onBeforeRunTask(test);
    const claim = this.#claims.get(test.id);
    if (claim === undefined || (test.mode !== 'run' && test.mode !== 'queued')) return;
    const turns: Turns = this.injectValue('turns');
    this.#turn = await askDesk(turns.desk, claim);
  }

  override onBeforeTryTask(...[test, options]: Parameters<TestRunner['onBeforeTryTask']>): void {
    super.onBeforeTryTask(test, options);
    if (this.#turn?.answer === 'too late' && test.type === 'test')
      test.context.skip(`${NOT_RUN}no time was left`);
  }

  override async onAfterRetryTask(
    ...[test, options]: Parameters<TestRunner['onAfterRetryTask']>
  ): Promise<void> {
    this.#turn?.[Symbol.dispose]();
    await super.onAfterRetryTask(test, options);
  }
}

/** By the ids of their tests. */
function claimsOf(
  suite: string,
  tests: readonly RunnerTask[],
  { limited, day, suites, changed }: Turns,
): ReadonlyMap<string, Waiting> {
  const demand = DEMANDS[suite.split('-')[0] ?? suite] ?? USUAL_DEMAND;
  const durations = tests.map(({ name }) => usualMs(suite, name));
  const place = { suite: suites.indexOf(suite), suites: suites.length, claims: tests.length };
  const today = { day, changed: changed.includes(suite) };
  return new Map(
    tests.map(({ id, name }, claim) => [
      id,
      {
        name: `${suite}: ${name}`,
        rank: limited
          ? rankOf({ ...place, claim }, today)
          : rankOfAll({ demand, aheadMs: sum(durations.slice(claim)) }),
        expectedMs: durations[claim] ?? 0,
        alone: false,
        demand,
      },
    ]),
  );
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
