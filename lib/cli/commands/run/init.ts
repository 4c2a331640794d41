import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { Command, Option } from 'commander';
import { findInFiles } from '../../../clusters/init/files/clusters.ts';
import type { Findings, Proposed } from '../../../clusters/init/findings.ts';
import { projectFileFor } from '../../../clusters/init/project-file.ts';
import { throwIfInterrupted } from '../../../core/async/signals.ts';
import { codeOf, HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { writing } from '../../../core/errors/write-errors.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { PROJECT_FILE, SCHEMA_FILE } from '../../../core/user-files/project-file.ts';
import { projectScenariosIn } from '../../../gate/prepare/project-arms.ts';
import { recordInputs } from '../../../gate/prepare/record-inputs.ts';
import { ROUTE_OUT_REMEDY } from '../../../model/cluster/service-startup.ts';
import { MARK } from '../../../model/deployment/line.ts';
import type { OwnOptions } from '../../../model/deployment/platform.ts';
import { planScript } from '../../../model/deployment/script.ts';
import { deploymentPlatforms } from '../../../platforms/index.ts';
import { type InspectOptions, inspectProject } from '../../../run/inspect-project.ts';
import { replaceFile } from '../../../run/store/replace-file.ts';
import { editorSchemaText } from '../../../scenario/files/syntax/editor-schema.ts';
import { installedFrom } from '../../installed-from.ts';
import { type ContinueFlags, continueOption } from '../../options/config.ts';
import { showInterruptible } from '../../terminal/activity.ts';

interface InitFlags extends OwnOptions, ContinueFlags {
  readonly ci?: keyof typeof PIPELINES;
  readonly force?: true;
  readonly start: boolean;
  readonly afterUp?: string;
}

/** `blackstart init`: finds the systems of a user's deployment, and writes a scenario file for them. */
export function initCommand(): Command {
  const repeated = (value: string, before: readonly string[] = []) => [...before, value];
  const command = new Command('init').argument(
    '[file...]',
    'playbooks, Compose files, or the folder of a Compose project (default: as for docker compose)',
  );
  for (const [flag, help] of deploymentPlatforms.flatMap((one) => Object.entries(one.init.flags)))
    command.option(flag, `${help}; may be repeated`, repeated);
  return command
    .option(
      '--after-up <script>',
      'run this script, which forms the clusters, after the containers have started',
    )
    .option('--no-start', 'do not start the project; guess its systems from its files')
    .addOption(
      new Option('--ci <service>', 'also write a pipeline that gates every change').choices(
        Object.keys(PIPELINES),
      ),
    )
    .addOption(continueOption())
    .option('--force', 'replace files that exist')
    .addHelpText('after', EXAMPLES)
    .action(init);
}

async function init(given: readonly string[], flags: InitFlags): Promise<void> {
  const { ci, force } = flags;
  const pipelines = ci === undefined ? [] : [pipelineFor(ci)];
  // A file that the user has edited is kept if only the pipeline is asked for.
  const keepsFile = ci !== undefined && force !== true && existsSync(PROJECT_FILE);
  const paths = [...(keepsFile ? [] : [PROJECT_FILE]), ...pipelines.map(({ path }) => path)];
  const taken = paths.filter((path) => force !== true && existsSync(path));
  if (taken.length > 0) {
    throw new UsageError(
      `init: expected to write ${taken.join(' and ')}, but that exists already`,
      {
        hint: 'Nothing was written. Use --force to replace it. docs/guides/ci.md has the jobs for a pipeline that exists.',
      },
    );
  }
  const read = keepsFile ? undefined : propose(given, flags);
  const findings = read && (await find(read, flags));
  const own = read && findings && projectFileFor(read, findings);
  const files = [
    ...(own === undefined ? [] : [{ path: PROJECT_FILE, text: own.text }]),
    ...pipelines,
  ];
  const schema = own === undefined ? [] : [{ path: SCHEMA_FILE, text: `${editorSchemaText()}\n` }];
  for (const { path, text } of [...schema, ...files]) {
    const write = (): void => {
      mkdirSync(dirname(path), { recursive: true });
      replaceFile(path, text);
    };
    writing(path, write, 'use a copy of the project in another folder');
  }
  if (own !== undefined) await recordInputs(() => projectScenariosIn('.'));
  const marked = files.flatMap(({ path, text }) =>
    text
      .split('\n')
      .flatMap((line, index) =>
        line.includes(`# ${MARK}`)
          ? `  ${path}:${index + 1}: ${line.slice(line.indexOf(MARK))}`
          : [],
      ),
  );
  console.log(
    [
      ...(own?.found ?? []),
      ...(own === undefined ? [] : [`wrote ${SCHEMA_FILE} for editors; commit it too`]),
      `wrote ${paths.join(' and ')}${own === undefined ? '' : '; the limits in its scenarios are proposals'}`,
      ...marked,
      flags.start && findings?.isFromFiles
        ? '  next: correct what the first warning names, then repeat this command with --force'
        : `  next: ${marked.length > 0 ? 'check those lines, then ' : ''}blackstart run${flags.continue ? ' --continue' : ''}`,
    ].join('\n'),
  );
}

function propose(given: readonly string[], flags: InitFlags): Proposed {
  const platform =
    deploymentPlatforms.find((one) => one.init.owns?.(given, flags)) ??
    deploymentPlatforms.find((one) => one.init.owns === undefined);
  if (platform === undefined) throw new RangeError('no platform takes these files');
  const ofOthers = deploymentPlatforms
    .flatMap((one) => (one === platform ? [] : Object.keys(one.init.flags)))
    .map((flag) => new Option(flag))
    .flatMap((option) => (flags[option.attributeName()] === undefined ? [] : `--${option.name()}`));
  const ofFiles = [flags.start ? [] : '--no-start', flags.afterUp ? '--after-up' : []].flat();
  const [unfit] = [...ofOthers, ...(platform.init.servicesKey === undefined ? [] : ofFiles)];
  if (unfit !== undefined) {
    const { project, page } = platform.wording;
    throw new UsageError(`init: expected no ${unfit} for a ${project}`, { hint: `See ${page}.` });
  }
  return { ...platform.init.propose(given, flags), platform };
}

/** Finds the systems in the running project. If it was not started, guesses them from its files, and prints why. */
async function find(
  read: Proposed,
  { start, afterUp, continue: continues }: InitFlags,
): Promise<Findings> {
  const script = afterUp === undefined ? undefined : planScript(resolve(afterUp), read.project);
  const asked = start
    ? await inspect(read, { script, continues })
    : 'the project was not started (--no-start)';
  if (typeof asked === 'string')
    console.log(`${asked}\ninit has only read the files, so check what it has guessed.`);
  const findings = typeof asked === 'string' ? findInFiles(read.project) : asked;
  const lines = script === undefined ? [] : [{ key: 'afterUp', value: relative('.', script.path) }];
  return { ...findings, lines: [...lines, ...findings.lines] };
}

/** Starts and inspects the project. If it cannot start but its files allow a guess, resolves to a warning instead. */
async function inspect(
  read: Proposed,
  how: Pick<InspectOptions, 'script' | 'continues'>,
): Promise<Findings | string> {
  using activity = showInterruptible();
  try {
    return await inspectProject(read, { ...activity, ...how });
  } catch (error) {
    // The run's own error for an interruption is kept, because its hint may name a log.
    if (codeOf(error) === 'INTERRUPTED') throw error;
    await throwIfInterrupted(activity.signal);
    if (!(error instanceof HarnessError)) throw error;
    if (read.platform.init.servicesKey === undefined)
      return `warning: the project could not be started: ${error.message}\n  ${startHint(error)}`;
    if (error.code !== 'SERVICE_ENDED') throw error;
    const hint = remedyIn(error.hint) ?? 'Correct that service, and run `blackstart init` again.';
    throw new HarnessError(error.code, error.message, { hint, cause: error });
  }
}

/** The hint for a failed start. The error's own hint refers to logs, which `run` keeps but `init` does not. */
export function startHint({ code, hint }: Pick<HarnessError, 'code' | 'hint'>): string {
  const runIt = '`blackstart run` starts it again, and keeps all logs.';
  if (code === 'SERVICE_ENDED') return remedyIn(hint) ?? runIt;
  return code === 'NOT_STARTED' || code === 'TIMEOUT' ? `${runIt} ${hint}` : hint;
}

const remedyIn = (hint: string): string | undefined =>
  hint.includes(ROUTE_OUT_REMEDY) ? ROUTE_OUT_REMEDY : undefined;

const EXAMPLES = `
Examples:
  blackstart init                                  for the Compose project in this folder
  blackstart init site.yml -i inventory            for an Ansible playbook (docs/guides/ansible.md)
  blackstart init compose.yaml compose.ha.yaml     for several files, as with docker compose -f
  blackstart init --after-up setup.sh              if that script sets up the replication
  blackstart init --ci github                      also write a GitHub workflow`;

/** The template of each pipeline in docs/ci, and where it belongs in a repository. */
export const PIPELINES = {
  github: { template: 'github-compose.yml', path: '.github/workflows/blackstart.yml' },
  gitlab: { template: 'gitlab-compose.yml', path: '.gitlab-ci.yml' },
} as const;

/**
 * A pipeline belongs at the top of the repository, and runs its commands in this folder. It installs
 * Blackstart from the source of this copy. If that is not known, the template's TODO stays.
 */
function pipelineFor(service: keyof typeof PIPELINES): {
  readonly path: string;
  readonly text: string;
} {
  const { template, path } = PIPELINES[service];
  const top = repositoryOf(process.cwd()) ?? process.cwd();
  const text = readFileSync(join(packageFolder, 'docs', 'ci', template), 'utf8');
  const here = withVariable(
    text,
    'PROJECT',
    relative(top, process.cwd()).replaceAll(sep, '/') || '.',
  );
  const source = installedFrom(packageFolder);
  return {
    path: relative(process.cwd(), join(top, path)),
    text: source === undefined ? here : withVariable(here, 'BLACKSTART_SOURCE', source),
  };
}

const withVariable = (text: string, name: string, value: string): string =>
  text.replace(new RegExp(`(?<=^ +${name}: ).*$`, 'm'), () => JSON.stringify(value));

const repositoryOf = (folder: string): string | undefined =>
  existsSync(join(folder, '.git'))
    ? folder
    : dirname(folder) === folder
      ? undefined
      : repositoryOf(dirname(folder));
