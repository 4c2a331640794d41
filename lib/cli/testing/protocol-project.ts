import { appendFileSync, chmodSync, cpSync, mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { execaSync } from 'execa';
import { expect, onTestFinished } from 'vitest';
import type { CommonOptions } from '../../clusters/project/options.ts';
import { type PlannedProject, planProject } from '../../clusters/project/plan.ts';
import { deploymentTopology } from '../../clusters/project/topology.ts';
import { silent } from '../../core/async/progress.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import { IMAGES_FOLDER } from '../../platforms/docker/images/built-in.ts';
import { setUp } from '../../platforms/docker/setup/set-up.ts';
import { composeDeployment } from '../../platforms/index.ts';
import { provisionAlone } from '../../run/inspect-project.ts';
import { judgeFile } from '../../run/store/judge-file.ts';
import { EXAMPLES, setUpCompose } from './compose-examples.ts';
import { runInProcess } from './run-in-process.ts';

export interface ProjectOptions {
  /** Built-in images, or paths of folders. The project gets the tag of each as a variable, such as `IMAGE_REDIS`. */
  readonly images?: readonly string[];
  /** Further variables for its `.env`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The names in `certs/server.pem`, with `server.key` and `ca.pem` beside it. Clients may use it too. */
  readonly certificateFor?: readonly string[];
}

/** A copy of `fixtures/protocols/<name>` for one test. `EXAMPLE_IMAGES` is the folder of the examples' images. */
export async function protocolProject(
  name: string,
  { images = [], env = {}, certificateFor }: ProjectOptions = {},
): Promise<string> {
  await setUpCompose();
  const ready = await setUp({ images, folder: IMAGES_FOLDER, env: process.env, progress: silent });
  const cwd = join(temporaryFolder(), 'project');
  cpSync(join(packageFolder, 'fixtures', 'protocols', name), cwd, { recursive: true });
  const variables = [
    ...Object.entries({ EXAMPLE_IMAGES: join(EXAMPLES, 'images'), ...env }),
    ...images.map((image) => [`IMAGE_${basename(image).toUpperCase()}`, ready.images.get(image)]),
  ];
  appendFileSync(join(cwd, '.env'), variables.map((one) => `${one.join('=')}\n`).join(''));
  if (certificateFor !== undefined) writeCertificates(join(cwd, 'certs'), certificateFor);
  return cwd;
}

export function writeCertificates(cwd: string, names: readonly string[]): void {
  mkdirSync(cwd, { recursive: true });
  const create = (name: string, ...more: readonly string[]): void => {
    const command = `req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=${name} -keyout ${name}.key -out ${name}.pem`;
    execaSync('openssl', [command, ...more].join(' ').split(' '), { cwd });
  };
  create('ca');
  create(
    'server',
    '-CA ca.pem -CAkey ca.key -addext basicConstraints=CA:FALSE',
    `-addext subjectAltName=${names.map((name) => `DNS:${name}`).join(',')}`,
  );
  chmodSync(join(cwd, 'server.key'), 0o644);
}

/** Runs one scenario, which must reach a verdict. */
export async function runIn(
  cwd: string,
  ...args: readonly string[]
): Promise<Report & { readonly status: number; readonly output: string }> {
  const { status, stdout, stderr } = await runInProcess(['run', '--verbose', ...args], { cwd });
  expect(status, stdout + stderr).toBeLessThan(3);
  const report = await judgeFile(join(cwd, 'reports', 'latest', 'history.jsonl'));
  return { ...report, status, output: stdout + stderr };
}

/** A formed system without load, for tests that call its protocol themselves. */
export interface StartedSystem extends Pick<PlannedProject['systems'][number], 'members'> {
  /** Those of its nodes and monitors. */
  readonly machines: readonly Machine[];
}

/** Starts a Compose project with one system named `store`, until the end of the test. */
export async function startSystem(
  cwd: string,
  store: CommonOptions['systems'][string],
  files: readonly string[] = ['compose.yaml'],
  more: Pick<CommonOptions, 'startWithin'> = {},
): Promise<StartedSystem> {
  const options = { files: files.map((file) => join(cwd, file)), systems: { store }, ...more };
  const topology = deploymentTopology(composeDeployment)(options);
  const { cluster, clock, isHostBusy } = await provisionAlone(topology, { progress: silent });
  onTestFinished(async () => cluster[Symbol.asyncDispose](), 120_000);
  const machines = cluster.machines.filter(({ services }) =>
    services.some(({ system }) => system === 'store'),
  );
  await topology.systems[0]?.form(machines, { clock, isHostBusy, progress: silent });
  const [planned] = planProject(composeDeployment.read(options), options).systems;
  if (planned === undefined) throw new RangeError('expected a planned system');
  return { machines, members: planned.members };
}
