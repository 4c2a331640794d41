import { chmodSync, readdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';
import { storedLine } from '../history/history.ts';
import { runInMemory } from '../testing/simulated/run-in-memory.ts';
import { spawnBlackstart } from './testing/spawn-blackstart.ts';

/** Runs a command whose process gets Ctrl-C from `code`, which is put in front of one of its modules. */
function interruptedIn(module: string, code: string, args: readonly string[]) {
  const hook = `import { registerHooks } from 'node:module';
    registerHooks({ load(url, context, next) {
      const loaded = next(url, context);
      return url.endsWith('${module}') ? { ...loaded, source: ${JSON.stringify(code)} + loaded.source } : loaded;
    } });`;
  const NODE_OPTIONS = `--import=${join(temporaryFolder({ 'hook.mjs': hook }), 'hook.mjs')}`;
  return spawnBlackstart(args, { NODE_OPTIONS }).ended;
}

const CTRL_C = "process.kill(process.pid, 'SIGINT');";
const INTERRUPTED = { code: 3, output: expect.stringContaining('interrupted by SIGINT') };

test.for([
  [
    'the command line',
    'cli/command-list.ts',
    'await new Promise((end) => setTimeout(end, 60_000));',
  ],
  ['a command', 'cli/commands/results/trend.ts', ''],
] as const)('Ctrl-C while %s loads ends it before it acts', async ([_, module, then]) => {
  const args = ['trend', '--reports', temporaryFolder()];
  const { code, output } = await interruptedIn(module, CTRL_C + then, args);
  expect([code, output.trim()]).toEqual([3, 'blackstart: interrupted by SIGINT']);
});

test.for(['judge', 'report'])('Ctrl-C ends %s in the middle of a computation', async (command) => {
  const { history } = await runInMemory();
  const folder = temporaryFolder();
  const file = join(folder, 'history.jsonl');
  writeFileSync(file, [history.header, ...history.events].map(storedLine).join('\n'));
  const endless = `reportOf = () => { ${CTRL_C} for (;;); };`;
  const args = [command, command === 'judge' ? file : folder];
  expect(await interruptedIn('lib/judge/verdict/report.ts', endless, args)).toEqual(INTERRUPTED);
  expect(readdirSync(folder)).toEqual(['history.jsonl']);
});

test.for([
  ['is killed', 'kill -INT $PPID $$'],
  ['exits with 130', 'kill -INT $PPID; exit 130'],
  ['exits with 1', 'kill -INT $PPID; echo canceled >&2; exit 1'],
])('a Compose that %s after Ctrl-C is not blamed on the project', async ([_, ending]) => {
  const folder = temporaryFolder({
    'bin/docker': `#!/bin/sh\ncase " $* " in *" config "*) ${ending};; esac\necho 2.30.0\n`,
    'compose.yaml': 'services: { kv: { image: redis } }',
    'own.json': JSON.stringify({
      name: 'idle',
      title: 'Nothing happens',
      topology: {
        compose: { files: ['compose.yaml'], systems: { kv: { protocol: 'redis', nodes: ['kv'] } } },
      },
      workloads: ['set'],
      schedule: [],
    }),
  });
  const at = (name: string): string => join(folder, name);
  chmodSync(at('bin/docker'), 0o755);
  const env = {
    PATH: `${at('bin')}${delimiter}${process.env['PATH']}`,
    DOCKER_HOST: `unix://${at('no-docker.sock')}`,
  };
  const ended = await spawnBlackstart(['run', at('own.json'), '--dry-run'], env).ended;
  expect(ended).toEqual(INTERRUPTED);
  expect(ended.output).not.toContain('Compose');
});
