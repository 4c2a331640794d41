import { randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdtempDisposableSync,
  readdirSync,
  realpathSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import type Docker from 'dockerode';
import type { Progress } from '../../../core/async/progress.ts';
import { ENDING_SIGNALS, takeSignals } from '../../../core/async/signals.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { loadExeca, runProgram } from '../../../core/run-program.ts';
import { hasDockerCli } from '../api/cli.ts';
import { connectDocker, ping } from '../api/client.ts';
import { type Environment, resolveEndpoint } from '../api/endpoint.ts';
import { proxyVariables, trustedCertificates } from '../images/build-network.ts';
import { IMAGES_FOLDER, RUNNER } from '../images/built-in.ts';
import { copyPackage } from '../images/runner.ts';
import { assess, gatherFacts } from '../setup/preflight.ts';
import { setUp } from '../setup/set-up.ts';
import { type BesideContainer, besideContainer, pathAtEngine } from './container.ts';

/** Set in the container, so that Blackstart does not move again. */
const IS_BESIDE = 'BLACKSTART_BESIDE';

/** Variables that describe this host, and would be wrong in the container. */
const OF_THIS_HOST =
  /^(PATH|HOME|USER|LOGNAME|SHELL|(OLD)?PWD|TE?MP(DIR)?|LANG|LC_.*|(DOCKER|XDG|NODE|LD|DYLD|SSH|SSL|GIT)_.*|BLACKSTART_FOUND_ENGINE|npm_(?!config_registry$).*|.*\W.*)$/i;

const CERTIFICATES = '/run/certificates.pem';

/**
 * Returns the Docker client if this process cannot reach the containers, but could do its work in a container on
 * Docker's host.
 */
export async function engineOutOfReach(env: Environment): Promise<Docker | undefined> {
  if (env[IS_BESIDE] !== undefined || !hasDockerCli(env)) return undefined;
  const docker = connectDocker(resolveEndpoint(env));
  if (!(await ping(docker)).answers) return undefined;
  const facts = await gatherFacts(docker);
  const isUsable = assess({ ...facts, reach: 'direct' }, { memoryMiB: 0, diskMiB: 0 }).every(
    ({ status }) => status === 'ok',
  );
  return facts.reach === 'elsewhere' && isUsable ? docker : undefined;
}

export interface BesideOptions {
  readonly docker: Docker;
  /** A script of this package, and its arguments. */
  readonly command: readonly [string, ...string[]];
  /** The files that the command names, as they were typed. */
  readonly paths: readonly string[];
  readonly reports: string;
  /** For `npm test`, whose tools are built for one system. It installs them again. */
  readonly hasOwnModules?: true;
  readonly progress: Progress;
  /** Gets the one line that says where the command runs, just before it starts. */
  readonly say: (line: string) => void;
}

/** Runs a command in the runner image beside Docker, on this terminal. Returns its exit code. */
export async function runBeside(options: BesideOptions): Promise<number> {
  const {
    docker,
    command: [script, ...args],
    paths,
    hasOwnModules = false,
    progress,
    say,
  } = options;
  const { env } = process;
  const root = projectRoot(process.cwd());
  assertInside(root, paths, { mayBeAbsolute: true });
  const { images } = await setUp({ images: [RUNNER], folder: IMAGES_FOLDER, env, progress });
  const installation = packageFolder.replace(/(?<=[\\/]node_modules)[\\/].*/, '');
  const container = await besideContainer({
    docker,
    image: images.get(RUNNER) ?? '',
    hasOwnModules,
    folders: isInside(root, installation) ? [root] : [root, installation],
  });
  const { id, folder, isCopy } = container;
  const there = (path: string): string => posix.join(folder, ...relative(root, path).split(sep));
  await runProgram('docker', ['exec', '--interactive', id, 'cp', '/dev/stdin', CERTIFICATES], {
    input: trustedCertificates(env),
  });
  if (isCopy) {
    assertInside(root, paths, { mayBeAbsolute: false });
    progress('copying the project to the host of Docker');
    if (!hasOwnModules) await sendPackage(container, root);
    const real = paths.filter((path) => existsSync(path)).map((path) => realpathSync(path));
    await sendProject(container, { root, reports: resolve(options.reports), paths: real });
  }
  const own = root === packageFolder ? folder : isCopy ? PACKAGE_COPY : pathAtEngine(packageFolder);
  say(
    `Docker's containers are out of this host's reach, so Blackstart runs in a container beside them, with ${isCopy ? 'a copy of ' : ''}${root} (docs/guides/hosts.md).`,
  );
  const name = randomBytes(5).toString('hex');
  await onTerminal(container, {
    name,
    folder: there(process.cwd()),
    command: ['node', `${own}/${script}`, ...args],
  });
  return finish(container, name, root);
}

/** The top of the git work tree, because the gate compares revisions. Without one, the current folder. */
function projectRoot(folder: string): string {
  for (let above = folder; above !== dirname(above); above = dirname(above))
    if (existsSync(join(above, '.git'))) return above;
  return folder;
}

const isInside = (folder: string, path: string): boolean =>
  `${resolve(path)}${sep}`.startsWith(`${folder}${sep}`);

function assertInside(
  root: string,
  paths: readonly string[],
  { mayBeAbsolute }: { readonly mayBeAbsolute: boolean },
): void {
  const outside = paths.find(
    (path) => !isInside(root, path) || (isAbsolute(path) && !mayBeAbsolute),
  );
  if (outside === undefined) return;
  throw new UsageError(
    `expected ${mayBeAbsolute ? '' : 'relative '}paths inside ${root}, found ${outside}`,
    {
      hint: 'Blackstart runs beside this Docker Engine, and has only that folder there (docs/guides/hosts.md).',
    },
  );
}

interface Invocation {
  readonly name: string;
  readonly folder: string;
  readonly command: readonly string[];
}

async function onTerminal(
  { id, isCopy }: BesideContainer,
  { name, folder, command }: Invocation,
): Promise<void> {
  const variables = {
    ...Object.fromEntries(Object.entries(process.env).filter(([one]) => !OF_THIS_HOST.test(one))),
    ...proxyVariables(process.env),
  };
  const fixed = [
    `${IS_BESIDE}=${isCopy ? 'copy' : 'mount'}`,
    `SSL_CERT_FILE=${CERTIFICATES}`,
    `NODE_EXTRA_CA_CERTS=${CERTIFICATES}`,
    // The files belong to the user, and git would refuse them to root.
    'GIT_CONFIG_COUNT=1',
    'GIT_CONFIG_KEY_0=safe.directory',
    'GIT_CONFIG_VALUE_0=*',
  ];
  const isTerminal = [process.stdin, process.stdout, process.stderr].every(({ isTTY }) => isTTY);
  const args = [
    'exec',
    '--interactive',
    ...(isTerminal ? ['--tty'] : []),
    '--workdir',
    folder,
    ...[...Object.keys(variables), ...fixed].flatMap((one) => ['--env', one]),
    id,
    'beside',
    'run',
    name,
    ...command,
  ];
  // A signal must end the command, and not `docker`, which would leave it running.
  const child = loadExeca().execa('docker', args, {
    stdio: [process.stdin.isTTY && !isTerminal ? 'ignore' : 'inherit', 'inherit', 'inherit'],
    detached: !isTerminal && process.platform !== 'win32',
    env: variables,
    reject: false,
  });
  const forward = (signal: NodeJS.Signals): void =>
    void runProgram('docker', ['exec', id, 'beside', 'signal', name, signal], { reject: false });
  using _ = takeSignals(ENDING_SIGNALS, forward);
  await child;
}

/** The exit code is read from the container, because `docker` ends with 1 for its own errors, which means `fail`. */
async function finish(container: BesideContainer, name: string, root: string): Promise<number> {
  try {
    if (container.isCopy) await fetchChanges(container, root);
    const { stdout } = await runProgram('docker', ['exec', container.id, 'beside', 'finish', name]);
    return Number(stdout);
  } catch (cause) {
    throw new HarnessError(
      'BESIDE',
      'the container beside Docker, or the connection to it, was lost',
      {
        hint: 'Check that Docker still runs, and start the command again.',
        cause,
      },
    );
  }
}

// The functions below serve Docker on another host. They copy the project there before a command, and copy the changes
// back after it.

const PACKAGE_COPY = '/opt/blackstart';
const SENT = '/run/package-sent';

/** Copies this Blackstart unless an earlier command has, and lets the project import it. */
async function sendPackage({ id, folder }: BesideContainer, root: string): Promise<void> {
  const { failed } = await runProgram('docker', ['exec', id, 'test', '-e', SENT], {
    reject: false,
  });
  if (!failed) return;
  using staged = mkdtempDisposableSync(join(tmpdir(), 'blackstart-package-'));
  copyPackage(packageFolder, staged.path, { commit: undefined });
  const link =
    root === packageFolder
      ? `ln -s ${PACKAGE_COPY}/node_modules "$0/node_modules"`
      : `mkdir "$0/node_modules" && ln -s ${PACKAGE_COPY} "$0/node_modules/blackstart"`;
  await send(
    staged.path,
    ['.'],
    [
      id,
      'sh',
      '-c',
      `mkdir -p ${PACKAGE_COPY} && tar -xf - -C ${PACKAGE_COPY} && ${link} && touch ${SENT}`,
      folder,
    ],
  );
}

interface Project {
  readonly root: string;
  readonly reports: string;
  /** The paths that the command names. */
  readonly paths: readonly string[];
}

/** Copies the project without node_modules, and without the stored runs that the command does not name. */
async function sendProject(
  { id }: BesideContainer,
  { root, reports, paths }: Project,
): Promise<void> {
  const isNamed = (run: string): boolean =>
    paths.some((path) => `${path}${sep}`.startsWith(`${run}${sep}`));
  const runs = existsSync(reports) ? readdirSync(reports, { withFileTypes: true }) : [];
  const leftOut = runs.filter(
    (one) => one.isDirectory() && /^\d{8}-/.test(one.name) && !isNamed(join(reports, one.name)),
  );
  const excluded = [
    'node_modules',
    ...leftOut.map(({ name }) => `./${relative(root, join(reports, name)).replaceAll(sep, '/')}`),
  ];
  using listed = mkdtempDisposableSync(join(tmpdir(), 'blackstart-excluded-'));
  writeFileSync(join(listed.path, 'list'), excluded.join('\n'));
  await send(root, ['-X', join(listed.path, 'list'), '.'], [id, 'tar', '-xf', '-']);
}

async function send(
  folder: string,
  what: readonly string[],
  receiver: readonly string[],
): Promise<void> {
  const { execa } = loadExeca();
  // The tar of macOS would add a file of metadata for each file.
  const packing = execa('tar', ['-cf', '-', ...what], {
    cwd: folder,
    buffer: { stdout: false },
    env: { COPYFILE_DISABLE: '1' },
  });
  await packing.pipe('docker', ['exec', '--interactive', ...receiver]);
}

async function fetchChanges({ id }: BesideContainer, root: string): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'blackstart-changes-'));
  const file = join(folder.path, 'changes.tar');
  await runProgram('docker', ['exec', id, 'beside', 'changes'], {
    stdout: { file },
    buffer: { stdout: false },
  });
  await runProgram('tar', ['-xmof', file], { cwd: root });
}
