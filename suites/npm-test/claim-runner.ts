import { basename } from 'node:path';
import { type RunnerTask, type RunnerTestCase, type RunnerTestFile, TestRunner } from 'vitest';
import { askDesk, type Turn } from './ask-desk.ts';
import { rankOf, rankOfAll } from './claim-order.ts';
import type { Waiting } from './next-claim.ts';
import { NOT_RUN } from './test-result.ts';
import type { Turns } from './turns.ts';
import { usualMs } from './usual-duration.ts';

/** Suites whose clusters need the whole machine. */
const ALONE = [
  'control-plane',
  'compute-host',
  'openstack',
  'openstack-hosts',
  'openstack-keys',
  'night-keystone',
];
/**
 * Claims that need it, too. These clients collide on purpose: where a node waits for a processor, their transactions
 * overlap for so long that some use up their attempts, and the cluster is never steady.
 */
const CLAIMS_ALONE = ['galera: clients that do not lock what they read lose updates'];
/** Suites whose nodes take little processor time to start, unlike RabbitMQ's and Ceph's. */
const LIGHT = /^(night-)?(drives|edge|etcd|galera|ledger|memcached|pacemaker(?!-broker)|redis)/;

/** Runs the claims of a suite, each when it is its turn among those of all suites. */
// biome-ignore lint/style/noDefaultExport: where vitest looks for a runner
export default class ClaimRunner extends TestRunner {
  readonly #claims = new Map<string, Waiting>();
  #turn: Turn | undefined;

  onBeforeRunFiles(files: RunnerTestFile[]): void {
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
  const isAlone = (name: string) =>
    ALONE.includes(suite) || CLAIMS_ALONE.includes(`${suite}: ${name}`);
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
          : rankOfAll({ alone: isAlone(name), aheadMs: sum(durations.slice(claim)) }),
        expectedMs: durations[claim] ?? 0,
        alone: isAlone(name),
        demand: LIGHT.test(suite) ? 'light' : 'heavy',
      },
    ]),
  );
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
