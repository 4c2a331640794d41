import { cpSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { setUpCompose } from '../cli/testing/compose-examples.ts';
import type { YamlExample } from '../cli/testing/manual-examples.ts';
import { runInProcess } from '../cli/testing/run-in-process.ts';
import { fixtureFolder, packageFolder } from '../core/package-folder.ts';
import { temporaryFolder } from '../core/testing/temporary-folder.ts';

const release = join(fixtureFolder('released'), '649d2f8');
const read = (file: string): string => readFileSync(join(release, file), 'utf8');

const examples = globSync('examples/{ansible,compose}/*', { cwd: release }).map((place) => ({
  place,
  project: place,
  text: read(`${place}/blackstart.yaml`),
}));

const PROJECTS = new Map([
  ['project', 'examples/compose/galera'],
  ['playbook', 'examples/ansible/galera'],
]);

const pages = (parse(read('manual.yaml')) as readonly YamlExample[]).flatMap(
  ({ place, kind, text }) => {
    const project = PROJECTS.get(kind);
    return project === undefined ? [] : { place, project, text };
  },
);

/** The only page that is not about Galera. */
const ETCD = 'services: { e1: &e { image: example/etcd }, e2: *e, e3: *e, e4: *e }';

beforeAll(async () => void (await setUpCompose()));

test.for([...examples, ...pages])(
  'the scenario file at $place passes a dry run in today’s project',
  async ({ place, project, text }) => {
    const top = temporaryFolder();
    cpSync(join(packageFolder, 'examples'), join(top, 'examples'), { recursive: true });
    const cwd = join(top, project);
    writeFileSync(join(cwd, 'blackstart.yaml'), text);
    if (place.includes('/members.md:')) writeFileSync(join(cwd, 'compose.yaml'), ETCD);
    const { status, stderr } = await runInProcess(['run', '--dry-run'], { cwd });
    expect(status, stderr).toBe(0);
  },
);
