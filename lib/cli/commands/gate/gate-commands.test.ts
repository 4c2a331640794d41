import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../core/package-folder.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { gateConsole, gateMarkdown } from '../../../gate/report/document.ts';
import type { GateReport } from '../../../gate/report/report.ts';
import { brokenRun } from '../../../gate/run/from-report.ts';
import { literalGate } from '../../../gate/testing/literal-gate.ts';
import { addCommands } from '../../command-list.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

/** The arguments that a shell makes of a line. It throws if the line has a syntax error. */
const wordsOf = (line: string): readonly string[] =>
  execaSync('sh', ['-c', `printf '%s\\0' ${line}`])
    .stdout.split('\0')
    .slice(1, -1);

/** The options that the real parser finds in a line. No command is run. */
async function optionsOf(line: string): Promise<object> {
  const words = wordsOf(line);
  const program = new Command('blackstart').enablePositionalOptions();
  await addCommands(program, words, () => {});
  const { promise, resolve } = Promise.withResolvers<object>();
  for (const one of [program, ...program.commands])
    one.exitOverride().configureOutput({ writeErr: () => {} });
  for (const one of program.commands) one.action(() => resolve(one.opts()));
  await program.parseAsync([...words], { from: 'user' });
  return promise;
}

const commandsIn = (report: GateReport): readonly string[] =>
  [gateConsole(report, { colour: 'no' }), gateMarkdown(report)].flatMap(
    (text) => text.match(/blackstart .*/g) ?? [],
  );

const suspect = (seconds: number): string =>
  `[mysqld]\nwsrep_provider_options="evs.suspect_timeout=PT${seconds}S"\n`;

test.for([
  '--seed 3',
  "--seed 3 --accept '*.pem' 'listen web: bind' --scenario galera-kill galera-black-start",
  '--seed 3 --topology galera --trials 4 --thorough --margin 10%,500ms,noise --budget 90.5s',
  '--seed 3 --baseline-version galera=10.11 --candidate-version galera=11.8',
])('the commands of a gate with %s can be pasted, and repeat its options', async (flags) => {
  const cwd = temporaryFolder({ 'old/zz.cnf': suspect(5), "it's new/zz.cnf": suspect(6) });
  const env = { DOCKER_HOST: `unix://${cwd}/no-docker.sock` };
  const typed = `blackstart gate --baseline old --candidate "it's new" ${flags}`;
  const { stdout } = await runInProcess([...wordsOf(typed), '--dry-run', '--json'], { cwd, env });
  const { again } = JSON.parse(stdout);
  const { judgement, runs } = literalGate();
  const evidence = runs.slice(1).map((run) => ({ run, words: '' }));
  const printed = commandsIn(literalGate({ again, judgement: { ...judgement, evidence } }));
  const both = [expect.objectContaining({ seed: 7 }), await optionsOf(typed)];
  expect(await Promise.all(printed.map(optionsOf))).toEqual([...both, ...both]);
});

test('a run that never started has no command, because no file has its scenario', () => {
  const key = { scenario: 'rehearsal', arm: 'candidate', pair: 0, seed: 1 } as const;
  const run = brokenRun({ code: 'PREFLIGHT', message: 'no room' }, key);
  const { judgement, again } = literalGate();
  const evidence = [{ run, words: '' }];
  expect(commandsIn(literalGate({ judgement: { ...judgement, evidence } }))).toEqual([
    again,
    again,
  ]);
});

const sentences = globSync(join(packageFolder, 'lib/gate/{diff,prepare,report,verdict}/**/*.ts'))
  .filter((file) => !file.endsWith('.test.ts') && !file.includes('/syntax/check'))
  .flatMap((file) => readFileSync(file, 'utf8').split('\n'))
  .filter((line) => !/^\s*(\/?\*|\/\/)/.test(line))
  .join('\n');

test('every command that a sentence of the gate names is one', async () => {
  const named = new Set(sentences.match(/(?<=`)blackstart [^`]+(?<!\\)|blackstart init/g));
  expect(named).toContain('blackstart doctor');
  for (const line of named) await optionsOf(line);
});

test('every option that a sentence of the gate advises is one', async () => {
  const { stdout } = await runInProcess(['gate', '--help']);
  const named = new Set(sentences.match(/(?<= |(?<!var)\()--[a-z][a-z-]+/g));
  expect(named).toContain('--budget');
  expect([...named].filter((option) => !stdout.includes(`  ${option} `))).toEqual([]);
});
