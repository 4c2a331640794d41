import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { runInProcess } from './run-in-process.ts';

/** A block of YAML in a page of the manual. */
export interface YamlExample {
  /** The page and the line. */
  readonly place: string;
  readonly page: string;
  readonly text: string;
  /** A `project` is a scenario file for a Compose project, and a `playbook` one for Ansible. A `fragment` is not a whole file of Blackstart's. */
  readonly kind: 'scenario' | 'project' | 'playbook' | 'comparison' | 'fragment';
}

/** Every YAML block of the manual, and every YAML file that a page writes with `cat`. */
export function yamlExamples(): readonly YamlExample[] {
  const pages = globSync('{*,{docs,examples,fixtures}/**/*}.md', { cwd: packageFolder });
  return pages.toSorted().flatMap((page) => {
    const whole = readFileSync(join(packageFolder, page), 'utf8');
    const blocks = /^```ya?ml\n(.*?)^```|^cat > \S+\.yaml <<'EOF'\n(.*?)^EOF/gms;
    return [...whole.matchAll(blocks)].map(({ 1: fenced, 2: written, index }) => {
      const text = fenced ?? written ?? '';
      const line = whole.slice(0, index).split('\n').length;
      return { place: `${page}:${line}`, page, text, kind: kindOf(text) };
    });
  });
}

function kindOf(text: string): YamlExample['kind'] {
  if (/^topologies:/m.test(text)) return 'comparison';
  if (!/^(name|title|schedule|scenarios):/m.test(text)) return 'fragment';
  if (/^topology:[\s{]*ansible:/m.test(text)) return 'playbook';
  return /^topology:[\s{]*compose:/m.test(text) ? 'project' : 'scenario';
}

/** The dry run of a `scenario` or a `comparison` of a manual, beside the reader's own files that it names. */
export function dryRunOf(
  { page, text, kind }: YamlExample,
  manual: readonly YamlExample[],
): ReturnType<typeof runInProcess> {
  const cwd = temporaryFolder({ ...ownFiles(manual)[basename(page)], 'example.yaml': text });
  return runInProcess([kind === 'scenario' ? 'run' : 'compare', 'example.yaml', '--dry-run'], {
    cwd,
    env: { DOCKER_HOST: 'unix:///nonexistent/docker.sock' },
  });
}

const ownFiles = (manual: readonly YamlExample[]): Record<string, Record<string, string>> => ({
  'mariadb.md': {
    'our-settings/ours.cnf': '[mysqld]\nmax_connections = 500\n',
  },
  'pacemaker.md': Object.fromEntries(
    globSync('*', { cwd: fixtureFolder('pacemaker') }).map((name) => [
      `today/${name}`,
      readFileSync(join(fixtureFolder('pacemaker'), name), 'utf8'),
    ]),
  ),
  'compare.md': {
    'flush-2/flush.cnf': '[mysqld]\ninnodb_flush_log_at_trx_commit = 2\n',
    'deploy/blackstart.yaml': manual.find(({ page }) => page === 'README.md')?.text ?? '',
  },
});
