import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { execaSync } from 'execa';
import { NOT_MUTATED, PARTS, type Part } from './parts.ts';

/** A mutant in Stryker's JSON report. */
interface Mutant {
  readonly status: string;
  readonly replacement: string;
  readonly location: { readonly start: { readonly line: number; readonly column: number } };
}

const STRYKER = '@stryker-mutator/core@10.3.0';
const FOLDER = 'reports/mutants';

const words = process.argv.slice(2);
const chosen = PARTS.map(filesOf).filter(({ sources }) => sources.length > 0);
if (chosen.length === 0) {
  const names = PARTS.map(({ name }) => name).join(', ');
  console.error(`expected one of ${names}, or a part of a file's path, found '${words.join(' ')}'`);
  process.exit(64);
}
mkdirSync(FOLDER, { recursive: true });
for (const part of chosen) {
  runStryker(part);
  printSurvivors(part);
}

function filesOf({ name, sources, tests }: Part): Part {
  const isChosen = (file: string): boolean =>
    words.length === 0 || words.some((word) => word === name || file.includes(word));
  return {
    name,
    sources: globSync(sources, { exclude: NOT_MUTATED }).filter(isChosen).sort(),
    tests: globSync(tests).sort(),
  };
}

function runStryker({ name, sources, tests }: Part): void {
  const options = {
    mutate: sources,
    mutator: { excludedMutations: ['StringLiteral', 'Regex', 'ObjectLiteral', 'OptionalChaining'] },
    plugins: [resolve('suites/runner/mutants/stryker-runner.ts')],
    testRunner: 'warm',
    warm: { sources, tests },
    warnings: { unknownOptions: false },
    testRunnerNodeArgs: ['--min-semi-space-size=32'],
    // The runner loads each module once, so it cannot change what only runs then.
    ignoreStatic: true,
    timeoutMS: 60_000,
    timeoutFactor: 10,
    // Nothing checks types here, and Stryker cannot read tsconfig.json with TypeScript 7.
    disableTypeChecks: false,
    ignorePatterns: ['/tsconfig.json', '/reports', '/coverage', '/dist'],
    tempDirName: `${FOLDER}/sandboxes`,
    concurrency: 1,
    reporters: ['progress', 'json', 'html'],
    jsonReporter: { fileName: `${FOLDER}/${name}.json` },
    htmlReporter: { fileName: `${FOLDER}/${name}.html` },
  };
  const file = `${FOLDER}/stryker.json`;
  writeFileSync(file, JSON.stringify(options));
  const command = ['--yes', '--package', STRYKER, 'stryker', 'run', file];
  const { exitCode, shortMessage } = execaSync('npx', command, { stdio: 'inherit', reject: false });
  if (exitCode === undefined) throw new Error(shortMessage);
  if (exitCode !== 0) process.exit(exitCode);
}

/** Unlike Stryker's score, this counts no timeout as a kill: a busy host can cause one. */
function printSurvivors({ name }: Part): void {
  const report: { files: Record<string, { mutants: readonly Mutant[] }> } = JSON.parse(
    readFileSync(`${FOLDER}/${name}.json`, 'utf8'),
  );
  const tested = Object.entries(report.files)
    .flatMap(([file, { mutants }]) => mutants.map((mutant) => ({ ...mutant, file })))
    .filter(({ status }) => status !== 'Ignored');
  const survivors = tested.filter(({ status }) => status !== 'Killed');
  for (const { file, location, status, replacement } of survivors) {
    const { line, column } = location.start;
    console.log(`${file}:${line}:${column} ${status}: ${replacement.replace(/\s+/g, ' ')}`);
  }
  console.log(`${name}: ${survivors.length} of ${tested.length} mutants survive`);
}
