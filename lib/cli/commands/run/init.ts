import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { Command, Option } from 'commander';
import type { ComposeSource, PlannedScript } from '../../../core/cluster/compose-plan.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import { findInFiles } from '../../../deployment/init/files/clusters.ts';
import type { Findings } from '../../../deployment/init/findings.ts';
import { MARK } from '../../../deployment/init/line.ts';
import { projectFileFor } from '../../../deployment/init/project-file.ts';
import { planScript } from '../../../deployment/script.ts';
import { readProject } from '../../../platforms/compose/project/read.ts';
import type { ReadProject } from '../../../platforms/compose/project/secrets.ts';
import { USUAL_NAMES, usualFiles } from '../../../platforms/compose/project/unlisted-files.ts';
import { inspectProject } from '../../../run/inspect-project.ts';
import { onInterruption } from '../../interruption.ts';
import { showActivity } from '../../terminal/activity.ts';
import { PIPELINES, pipelineFor } from './pipeline.ts';

interface InitFlags {
  readonly profile?: readonly string[];
  readonly envFile?: readonly string[];
  readonly ci?: keyof typeof PIPELINES;
  readonly force?: true;
  readonly start: boolean;
  readonly afterUp?: string;
}

/** `blackstart init`: finds the systems of a Compose project, and writes a scenario file for them. */
export function initCommand(): Command {
  const repeated = (value: string, before: readonly string[] = []) => [...before, value];
  return new Command('init')
    .argument(
      '[file...]',
      'Compose files, or the project’s folder (default: as for docker compose)',
    )
    .option('--profile <name>', 'enable a Compose profile; may be repeated', repeated)
    .option(
      '--env-file <file>',
      'read variables from this file instead of .env; may be repeated',
      repeated,
    )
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
    .option('--force', 'replace files that exist')
    .addHelpText('after', EXAMPLES)
    .action(init);
}

async function init(given: readonly string[], flags: InitFlags): Promise<void> {
  const { profile: profiles = [], envFile = [], ci, force } = flags;
  const chosen = { envFiles: envFile.map((path) => resolve(path)), profiles };
  const read = readProject({ ...chosen, files: composeFiles(given, chosen) });
  const pipelines = ci === undefined ? [] : [pipelineFor(ci)];
  // A file that the user has edited is kept if only the pipeline is asked for.
  const keepsFile = ci !== undefined && force !== true && existsSync(PROJECT_FILE);
  const paths = [...(keepsFile ? [] : [PROJECT_FILE]), ...pipelines.map(({ path }) => path)];
  const taken = paths.filter((path) => force !== true && existsSync(path));
  if (taken.length > 0) {
    throw new UsageError(
      `init: expected to write ${taken.join(' and ')}, but that exists already`,
      {
        hint: 'Nothing was written. Use --force to replace it. docs/ci/README.md has the jobs for a pipeline that exists.',
      },
    );
  }
  const own = keepsFile ? undefined : projectFileFor(read, await find(read, flags), process.cwd());
  const files = [
    ...(own === undefined ? [] : [{ path: PROJECT_FILE, text: own.text }]),
    ...pipelines,
  ];
  for (const { path, text } of files) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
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
      `wrote ${paths.join(' and ')}${own === undefined ? '' : '; the limits in its scenarios are proposals'}`,
      ...marked,
      `  next: ${marked.length > 0 ? 'check those lines, then ' : ''}blackstart run`,
    ].join('\n'),
  );
}

/** Asks the running project, or else reads its files and says why. */
async function find(read: ReadProject, { start, afterUp }: InitFlags): Promise<Findings> {
  const script = afterUp === undefined ? undefined : planScript(resolve(afterUp), read.source);
  const asked = start ? await inspect(read, script) : 'the project was not started (--no-start)';
  if (typeof asked === 'string')
    console.log(`${asked}\ninit has only read the files, so check what it has guessed.`);
  const findings = typeof asked === 'string' ? findInFiles(read) : asked;
  const lines = script === undefined ? [] : [{ key: 'afterUp', value: relative('.', script.path) }];
  return { ...findings, lines: [...lines, ...findings.lines] };
}

/** Resolves to the reason if the project cannot be started. */
async function inspect(
  read: ReadProject,
  script: PlannedScript | undefined,
): Promise<Findings | string> {
  using interruption = onInterruption((text) => console.error(`\n${text}`));
  using activity = showActivity();
  const { signal } = interruption;
  try {
    return await inspectProject(read, { ...activity, signal, script });
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof HarnessError)) throw error;
    // Only a run has a folder with logs.
    const hint = error.hint.includes('folder of this run')
      ? '`blackstart run` starts it again, and keeps all logs.'
      : error.hint;
    return `warning: the project could not be started: ${error.message}\n  ${hint}`;
  }
}

const EXAMPLES = `
Examples:
  blackstart init                                  for the project in this folder
  blackstart init compose.yaml compose.ha.yaml     for several files, as with docker compose -f
  blackstart init --after-up setup.sh              if that script sets up the replication
  blackstart init --ci github                      also write a GitHub workflow`;

/** A file with a usual name is followed by its override file, as it is for `docker compose up`. */
function composeFiles(
  given: readonly string[],
  chosen: Omit<ComposeSource, 'files'>,
): readonly string[] {
  const [first = '.', ...more] = given;
  const isFolder = statSync(first, { throwIfNoEntry: false })?.isDirectory() === true;
  const main = isFolder
    ? USUAL_NAMES.map((name) => join(first, name)).find((path) => existsSync(path))
    : first;
  const absent = [main, ...more].filter((path) => path === undefined || !existsSync(path));
  if (main === undefined || absent.length > 0) {
    throw new UsageError(
      `init: expected a Compose file, found no ${absent[0] ?? `${USUAL_NAMES[0]} in ${resolve(first)}`}`,
      {
        hint: 'Give the path of the file: blackstart init deploy/compose.yaml.',
      },
    );
  }
  const isUsual =
    more.length === 0 && USUAL_NAMES.some((name) => join(dirname(main), name) === join(main));
  const files = [main, ...more].map((path) => resolve(path));
  if (!isUsual) return files;
  const usual = usualFiles({ ...chosen, files });
  return isFolder || usual.includes(resolve(main)) ? usual : files;
}
