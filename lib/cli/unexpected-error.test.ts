import { mkdirSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import Docker from 'dockerode';
import { execaSync } from 'execa';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { monotonicClock as clock } from '../core/async/clock.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { startRun } from '../gate/run/container-runner.ts';
import { brokenRun, gateRunOf } from '../gate/run/from-report.ts';
import { simulatedPlan } from '../gate/testing/simulated-gate.ts';
import { judgeGate } from '../gate/verdict/judge.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { recordRun } from '../run/record-run.ts';
import { type RunResult, reportRun } from '../run/report-run.ts';
import { namedScenarios } from '../run/selection/from-arguments.ts';
import { toyPlatform } from '../testing/simulated/run-in-memory.ts';
import { healthySettings, ToyCluster } from '../testing/simulated/toy-cluster.ts';
import { toyTopology } from '../testing/simulated/toy-system.ts';
import { socketIn } from '../tools/by-hand/clusters.ts';
import { sendRequest } from '../tools/by-hand/daemon/client.ts';
import { serveRequests } from '../tools/by-hand/daemon/server.ts';
import { runComparison } from '../tools/compare/run.ts';
import { callCommand } from '../tools/mcp/call-command.ts';
import { lastOutputOf } from '../tools/shards/remote/remote-job.ts';
import { set } from '../workloads/set.ts';
import { runInProcess } from './testing/run-in-process.ts';

const SECRET = 'Tr0ub4dor-and-3';
const [MESSAGE, CAUSE] = [`no port in amqp://app:${SECRET}@mq`, `password=${SECRET}`];
const MASKED_STACK =
  /TypeError: no port in amqp:\/\/\*\*\*@mq\n +at .*Caused by: Error: password=\*\*\*\n +at /s;
const SLOW = { timeout: 120_000 };

const key = { scenario: 'a', arm: 'baseline', pair: 0, seed: 1 } as const;
const plan = simulatedPlan({ scenarios: { a: [{ costs: () => ({ rtoMs: 0 }) }] } });

async function buggyStep(): Promise<never> {
  throw new TypeError(MESSAGE, { cause: new Error(CAUSE) });
}

function expectMaskedStack(text: string | undefined): void {
  expect(text).toMatch(MASKED_STACK);
  expect(text).not.toContain(SECRET);
}

describe('a bug in a run', SLOW, () => {
  test('leaves its masked stack in the history, and its secret in no file', async () => {
    const { report, folder } = await buggyRun();
    const error = report.history.events.of('end')[0]?.error;
    expect([report.verdict.kind, error?.code]).toEqual(['error', 'UNEXPECTED']);
    expectMaskedStack(error?.stack);
    expect(error?.stack).toContain('buggyStep');
    for (const name of readdirSync(folder))
      expect(readFileSync(join(folder, name), 'utf8'), name).not.toContain(SECRET);
  });

  test('names a command that bundles the stack, from any folder', async () => {
    const { report, folder } = await buggyRun();
    const [, command] = /`blackstart (.*)`/.exec(report.verdict.hint ?? '') ?? [];
    const words = execaSync('sh', ['-c', `printf '%s\\n' ${command}`]).stdout;
    const cwd = temporaryFolder();
    const { status, stderr } = await runInProcess(words.trim().split('\n'), { cwd });
    expect(status, stderr).toBe(0);
    const name = basename(folder);
    const history = execaSync('tar', ['-xzOf', `${name}.tar.gz`, `${name}/history.jsonl`], {
      cwd,
    }).stdout;
    expectMaskedStack(JSON.parse(history.trim().split('\n').at(-1) ?? '').error.stack);
  });

  test('can be bundled by the path that it had on the host of a shard', async () => {
    const { folder } = await buggyRun();
    const cwd = temporaryFolder();
    const merged = join(cwd, 'reports', 'merge-1', 'runs');
    mkdirSync(merged, { recursive: true });
    renameSync(folder, join(merged, basename(folder)));
    const { status, stderr } = await runInProcess(['bundle', folder], { cwd });
    expect(status, stderr).toBe(0);
  });

  test('gives its command to the gate', async () => {
    const { report, folder } = await buggyRun();
    const { next } = judgeGate({ plan, runs: [gateRunOf(report, key, folder)] });
    expect(next).toContain(`blackstart bundle '${folder}'`);
  });
});

describe('the masked stack of a bug outside a run', SLOW, () => {
  afterEach(() => void vi.unstubAllEnvs());
  const { signal } = new AbortController();
  const call = (...args: readonly string[]) => {
    vi.stubEnv('NODE_OPTIONS', preloading('console.log = bug(console.log);'));
    return callCommand(args, { signal, onProgress: () => {} });
  };

  test('is printed, and passed on whole by MCP and from a shard', async () => {
    const { exitCode, stderrTail } = await call('list');
    expect(exitCode).toBe(3);
    expectMaskedStack(stderrTail);
    const folder = temporaryFolder({ 'shards/1/output.log': stderrTail });
    expectMaskedStack(lastOutputOf({ folder }, 1));
  });

  test('is in the output of --json', async () => {
    const { output } = await call('list', '--json');
    expectMaskedStack(JSON.parse(output).error.hint);
    expect(output).not.toContain(SECRET);
  });

  test('reaches a comparison from the process of a run', async () => {
    vi.stubEnv(
      'NODE_OPTIONS',
      preloading(
        `process.on('newListener', (name) => name === 'uncaughtException' && process.nextTick(bug()));`,
      ),
    );
    vi.stubEnv('DOCKER_HOST', 'unix:///nonexistent/docker.sock');
    const scenarios = await namedScenarios(['ledger-kill'], undefined);
    const { topologies } = await runComparison(
      {
        title: 'a',
        candidates: scenarios.map((baseline) => ({ name: 'a', baseline, faults: [] })),
      },
      { folder: temporaryFolder(), parallel: 1, progress: () => {}, signal },
    );
    expect(topologies[0]?.noFault.result).toEqual({
      kind: 'error',
      because: expect.stringMatching(MASKED_STACK),
    });
  });

  test('reaches the command from the daemon', async () => {
    const place = temporaryFolder();
    await using _ = await serveRequests(socketIn(place), buggyStep);
    const error = await sendRequest({ place, name: 'a' }, { order: 'status' }).catch((one) => one);
    expectMaskedStack(error.hint);
  });

  test.for([
    ['UNEXPECTED', `(request) => Object.defineProperty(request, 'key', { get: bug() })`],
    ['RUN_DIED', 'bug()'],
  ])('reaches the gate from a process that ends with %s', async ([code, onRequest]) => {
    const NODE_OPTIONS = preloading(`
      const { emit } = process;
      process.emit = (name, ...values) => {
        if (name === 'message') (${onRequest})(...values);
        return emit.call(process, name, ...values);
      };`);
    const control = {
      repeats: false,
      next: vi.fn(),
      onSample: vi.fn(),
      onRoom: vi.fn(),
      onActivity: vi.fn(),
    };
    const error = await startRun(
      { key, scenario: 'a', suites: undefined, profile: undefined, config: {}, reports: '' },
      { env: { ...process.env, NODE_OPTIONS }, control },
    ).catch((one) => one);
    expect(error.code).toBe(code);
    expectMaskedStack(judgeGate({ plan, runs: [brokenRun(error, key)] }).next);
  });
});

/** Options for Node that run this code first. `bug(then)` is a function that throws once, and later calls `then`. */
function preloading(code: string): string {
  const source = `let calls = 0;
    const bug = (then) => (...values) => {
      if (calls++ > 0) return then(...values);
      throw new TypeError('${MESSAGE}', { cause: new Error('${CAUSE}') });
    };
    ${code}`;
  return `--import=${join(temporaryFolder({ 'bug.mjs': source }), 'bug.mjs')}`;
}

/** Records and reports a run of a simulated cluster whose system throws while it forms. */
async function buggyRun(): Promise<RunResult> {
  // The toy cannot be written to a scenario file.
  const [wanted] = await namedScenarios(['ledger-kill'], undefined);
  if (wanted === undefined) throw new RangeError('no scenario ledger-kill');
  const cluster = new ToyCluster(['toy-1'], clock, healthySettings);
  const toy = toyTopology(cluster);
  const scenario: Scenario = {
    ...wanted,
    topology: { ...toy, systems: toy.systems.map((system) => ({ ...system, form: buggyStep })) },
    workloads: [set({ on: 'toy' })],
  };
  const env = { XDG_STATE_HOME: temporaryFolder() };
  const recorded = await recordRun(
    {
      wanted,
      scenario,
      config: {},
      medium: 'memory',
      needs: new Set(),
      skipped: undefined,
      platform: { open: () => toyPlatform({ cluster, clock }) },
      ready: { docker: new Docker(), images: new Map(), versions: {} },
      offered: { lacking: new Map(), degrader: 'none', trials: [] },
    },
    { reports: join(temporaryFolder(), 'my reports'), env },
  );
  return reportRun(recorded, { env });
}
