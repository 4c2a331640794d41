import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { packageFolder } from '../../../lib/core/package-folder.ts';
import { runProgram } from '../../../lib/core/run-program.ts';

export const PROGRAM = join(packageFolder, 'bin', 'blackstart.js');

/** A change of a project that is no mutation. */
export interface ProjectChange {
  /** The baseline's folder in this package. */
  readonly project: string;
  /** Set if `init` replaces the project's own blackstart.yaml. */
  readonly hasInitFile?: true;
  /** A patch in the project's folder `changes`. */
  readonly patch?: string;
  readonly edits?: readonly Readonly<Record<'file' | 'from' | 'to', string>>[];
  /** What is done with the baseline before the time starts. */
  readonly before?: 'prepare' | 'run';
  readonly exitCode: number;
}

const composeExample = (name: string, patch: 'harmless' | 'harmful'): ProjectChange => ({
  project: `examples/compose/${name}`,
  hasInitFile: true,
  patch: `${patch}.patch`,
  exitCode: patch === 'harmless' ? 0 : 1,
});

const STORE = 'suites/bench/gate/store';

/** The changes by their names in fixtures/gate-bench.json. With a new `id`, no cache has the candidate's machines. */
export const projectChanges = (id: string): Readonly<Record<string, ProjectChange>> => ({
  readme: {
    project: STORE,
    edits: [
      { file: 'README.md', from: 'One Redis', to: 'A single Redis' },
      { file: 'blackstart.yaml', from: 'All machines lose', to: 'The machine loses' },
    ],
    exitCode: 0,
  },
  'orphaned-data': {
    project: STORE,
    edits: [{ file: 'site.yml', from: 'appenddirname first', to: `appenddirname ${id}` }],
    before: 'prepare',
    exitCode: 1,
  },
  'ansible-galera-connections-300': {
    project: 'examples/ansible/galera',
    edits: [{ file: 'roles/galera/defaults/main.yml', from: '200', to: `300 # ${id}` }],
    hasInitFile: true,
    before: 'prepare',
    exitCode: 0,
  },
  'compose-label': {
    project: 'examples/compose/redis',
    edits: [
      {
        file: 'compose.yaml',
        from: '    hostname: redis1',
        to: '    labels: { team: cache }\n    hostname: redis1',
      },
    ],
    exitCode: 0,
  },
  ...Object.fromEntries(
    ['redis', 'galera', 'rabbitmq', 'kolla', 'patroni'].map((name) => [
      `compose-${name}-harmless`,
      composeExample(name, 'harmless'),
    ]),
  ),
  'compose-redis-stored': { ...composeExample('redis', 'harmless'), before: 'run' },
  'compose-redis-harmful': composeExample('redis', 'harmful'),
});

/** Copies the project without and with its change, and resolves to both folders. */
export async function writeVersions(
  { project, hasInitFile, patch, edits = [] }: ProjectChange,
  top: string,
): Promise<Readonly<Record<'baseline' | 'candidate', string>>> {
  const baseline = resolve(top, 'baseline', basename(project));
  const candidate = resolve(top, 'candidate', basename(project));
  // The examples of a platform share their images.
  cpSync(join(packageFolder, dirname(project)), dirname(baseline), { recursive: true });
  if (hasInitFile) {
    rmSync(join(baseline, 'blackstart.yaml'));
    await runProgram(process.execPath, [PROGRAM, 'init'], { cwd: baseline });
  }
  cpSync(dirname(baseline), dirname(candidate), { recursive: true });
  if (patch !== undefined) {
    const env = { GIT_CEILING_DIRECTORIES: resolve(top) };
    await runProgram('git', ['apply', join('changes', patch)], { cwd: candidate, env });
  }
  for (const { file, from, to } of edits) {
    const text = readFileSync(join(candidate, file), 'utf8');
    if (!text.includes(from)) throw new RangeError(`${project}/${file} has no '${from}'`);
    writeFileSync(join(candidate, file), text.replace(from, to));
  }
  return { baseline, candidate };
}
