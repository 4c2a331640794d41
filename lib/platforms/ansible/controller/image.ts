import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { stripVTControlCharacters } from 'node:util';
import type Docker from 'dockerode';
import { pack } from 'tar-stream';
import type { Progress } from '../../../core/async/progress.ts';
import { messageOf, UsageError } from '../../../core/errors/errors.ts';
import { digest } from '../../../core/text/digest.ts';
import { MASK } from '../../../core/text/secrets.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { shortLine } from '../../../core/text/short-line.ts';
import { filesBelow } from '../../../core/user-files/mounted-files.ts';
import { isWithin } from '../../../core/user-files/paths.ts';
import type { Environment } from '../../docker/api/endpoint.ts';
import {
  type BuildFilesOptions,
  buildFromFiles,
  buildInContainer,
} from '../../docker/images/build-files.ts';
import {
  buildVariables,
  proxyVariables,
  trustedCertificates,
} from '../../docker/images/build-network.ts';
import { inUse, removeOlder } from '../../docker/images/image-store.ts';
import { micromambaImage } from '../../docker/images/micromamba.ts';
import { ensureOwnImage } from '../../docker/images/own-image.ts';
import type { BuiltController, Provisioner } from '../plan.ts';
import { addFiles, copyDigest } from '../project/copy.ts';
import {
  addPrograms,
  inProject,
  linksOf,
  OWN,
  PROGRAMS,
  PROJECT,
  program,
  VIRTUAL_ENV,
} from './contents.ts';
import { PAGE } from './requirements.ts';

export interface ImageOptions {
  readonly docker: Docker;
  /** The tag of images/ansible. */
  readonly builtIn: string;
  readonly env: Environment;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
}

/**
 * The image with the project's Ansible. It is pulled or built if Docker lacks it.
 *
 * @throws UsageError if that fails
 */
export async function controllerImage(
  provisioner: Provisioner,
  options: ImageOptions,
): Promise<Docker.ImageInspectInfo> {
  const { controller } = provisioner;
  const inspect = (tag: string) => options.docker.getImage(tag).inspect();
  if (controller === undefined) return inspect(options.builtIn);
  if ('requirements' in controller)
    return inspect(await withRequirements(provisioner, controller, options));
  await ensureOwnImage(controller.image, options);
  return inspect(controller.image);
}

/** The files of the project that pip gets. */
export const installedFiles = ({ controller, files }: Provisioner): readonly string[] =>
  controller && 'sources' in controller
    ? files.filter((file) => controller.sources.some((one) => one === '.' || isWithin(file, one)))
    : [];

/** The version of Python in images/ansible. */
const BUILT_IN_PYTHON = '3.13';
const PIP_VARIABLES = ['PIP_INDEX_URL', 'PIP_EXTRA_INDEX_URL', 'PIP_TRUSTED_HOST', 'PIP_NO_INDEX'];

async function withRequirements(
  provisioner: Provisioner,
  { requirements, sources, python = BUILT_IN_PYTHON }: BuiltController,
  options: ImageOptions,
): Promise<string> {
  const { docker, builtIn, env, progress } = options;
  const { root, workingFolder } = provisioner;
  const copied = { ...provisioner, files: installedFiles(provisioner), emptyFolders: [] };
  const prefix = python === BUILT_IN_PYTHON ? '/opt/ansible' : '/opt/python';
  const folder = shellQuote(inProject(workingFolder));
  const script = `${program('container')} link && mkdir -p ${folder} && cd ${folder} \\
 && ${PROGRAMS}/bin/install-requirements ${prefix} ${VIRTUAL_ENV} ${shellQuote(inProject(requirements))} \\
 && rm -r ${PROJECT} ${PROGRAMS} ${OWN}`;
  // The repository depends on the source paths, so that a new image replaces only older ones from the same paths.
  const repository = `blackstart-own/controller-${digest([python, dirname(requirements), sources])}`;
  const tag = `${repository}:${digest([builtIn, script, copyDigest(copied)])}`;
  if (await inUse(docker, tag)) return tag;
  const base = python === BUILT_IN_PYTHON ? builtIn : await withPython(python, options);
  const what = relative(workingFolder, requirements);
  progress(`installing ${what} for Ansible`);
  const archive = pack();
  addFiles(archive, copied, PROJECT);
  // A package may take its version from git.
  const histories = sources.map((one) => join(root, one, '.git')).filter(existsSync);
  for (const { path, stats } of filesBelow(histories)) {
    const name = inProject(relative(root, path));
    if (stats.isFile()) archive.entry({ name }, readFileSync(path));
    if (stats.isDirectory()) archive.entry({ name, type: 'directory' });
  }
  addPrograms(archive, { links: linksOf(provisioner) });
  archive.entry({ name: `${OWN}/certificates` }, trustedCertificates(env));
  archive.finalize();
  const ofPip = PIP_VARIABLES.flatMap((name) => (env[name] ? [[name, env[name]]] : []));
  const step = {
    base,
    files: await buffer(archive),
    script,
    environment: { ...buildVariables(env), ...Object.fromEntries(ofPip) },
    changes: [`ENV VIRTUAL_ENV=${VIRTUAL_ENV} PATH=${VIRTUAL_ENV}/bin:$PATH`],
  };
  const hint = `Check the file, and that it fits Python ${python}. Without PyPI, set PIP_INDEX_URL, or add the lines \`--no-index\` and \`--find-links <folder of wheels>\` to it (${PAGE}).`;
  await build((how) => buildInContainer(docker, step, how), { tag, what, hint }, options);
  return tag;
}

async function withPython(version: string, options: ImageOptions): Promise<string> {
  const { docker, builtIn, env, progress } = options;
  const tag = `blackstart/ansible-python-${version}:${digest(builtIn)}`;
  if (await inUse(docker, tag)) return tag;
  const what = `Python ${version}`;
  progress(`installing ${what} for Ansible`);
  const dockerfile = `FROM ${builtIn}
COPY --from=${await micromambaImage(env, options)} /bin/micromamba /etc/ssl/certs/ca-certificates.crt /tmp/conda/
RUN /tmp/conda/micromamba create --yes --quiet --no-pyc --root-prefix /tmp/conda/root --prefix /opt/python \\
      --ssl-verify /tmp/conda/ca-certificates.crt --override-channels --channel conda-forge python=${version} \\
 && rm -r /tmp/conda`;
  const hint =
    'Check `python` of `controller`. Containers must reach conda-forge (docs/guides/hosts.md).';
  const buildArguments = proxyVariables(env);
  await build(
    (how) => buildFromFiles(docker, { Dockerfile: dockerfile }, { ...how, buildArguments }),
    { tag, what, hint },
    options,
  );
  return tag;
}

async function build(
  make: (how: BuildFilesOptions) => Promise<void>,
  { tag, what, hint }: Readonly<Record<'tag' | 'what' | 'hint', string>>,
  { docker, signal }: ImageOptions,
): Promise<void> {
  const output: string[] = [];
  try {
    await make({
      tag,
      signal,
      onMessage: ({ stream = '' }) => output.push(stream),
    });
  } catch (cause) {
    signal?.throwIfAborted();
    const errors = stripVTControlCharacters(output.join(''))
      .replaceAll(/(?<=:\/\/)[^\s/]+(?=@)/g, MASK)
      .match(/^ *(\w*error|exception|fatal|critical)\b.*/gim);
    const why = errors?.slice(-4).map((line) => shortLine(line.trim(), 200)) ?? [messageOf(cause)];
    throw new UsageError(`controller: could not install ${what}: ${why.join(' ')}`, {
      hint,
      cause,
    });
  }
  await removeOlder(docker, tag);
}
