import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { packageFolder } from '../../../lib/core/package-folder.ts';

/** A change of an Ansible project that is no mutation. */
export interface ProjectChange {
  /** The baseline's folder in this package. */
  readonly project: string;
  readonly edits: readonly Readonly<Record<'file' | 'from' | 'to', string>>[];
  /** Whether the baseline is provisioned before the time starts. */
  readonly isProvisioned: boolean;
  readonly exitCode: number;
}

const STORE = 'suites/bench/gate/store';

/** The changes by their names in fixtures/gate-bench.json. With a new `id`, no cache has the candidate's machines. */
export const projectChanges = (id: string): Readonly<Record<string, ProjectChange>> => ({
  readme: {
    project: STORE,
    edits: [
      { file: 'README.md', from: 'One Redis', to: 'A single Redis' },
      { file: 'blackstart.yaml', from: 'All machines lose', to: 'The machine loses' },
    ],
    isProvisioned: false,
    exitCode: 0,
  },
  'orphaned-data': {
    project: STORE,
    edits: [{ file: 'site.yml', from: 'appenddirname first', to: `appenddirname ${id}` }],
    isProvisioned: true,
    exitCode: 1,
  },
  'ansible-galera-connections-300': {
    project: 'examples/ansible/galera',
    edits: [{ file: 'roles/galera/defaults/main.yml', from: '200', to: `300 # ${id}` }],
    isProvisioned: true,
    exitCode: 0,
  },
});

/** Copies the project without and with its change, and returns both folders. */
export function writeVersions(
  { project, edits }: ProjectChange,
  top: string,
): Readonly<Record<'baseline' | 'candidate', string>> {
  const copy = (arm: string): string => {
    const folder = resolve(top, arm, basename(project));
    cpSync(join(packageFolder, project), folder, { recursive: true });
    return folder;
  };
  const candidate = copy('candidate');
  for (const { file, from, to } of edits) {
    const text = readFileSync(join(candidate, file), 'utf8');
    if (!text.includes(from)) throw new RangeError(`${project}/${file} has no '${from}'`);
    writeFileSync(join(candidate, file), text.replace(from, to));
  }
  return { baseline: copy('baseline'), candidate };
}
