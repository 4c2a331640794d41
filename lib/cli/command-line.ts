import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { Command } from 'commander';
import { signalsHandled, unlessInterrupted } from '../core/async/signals.ts';
import { takeWriteError } from '../core/errors/write-errors.ts';
import { packageFolder } from '../core/package-folder.ts';
import { USERS_PACKAGE, withPagePaths } from '../core/pages.ts';
import { printable } from '../core/text/printable.ts';
import { findUserConfig } from '../core/user-files/find-config.ts';
import { importUserFile } from '../core/user-files/import.ts';
import { PROJECT_FILE } from '../core/user-files/project-file.ts';
import { addCommands } from './command-list.ts';
import { interrupted } from './interruption.ts';
import { reportError } from './report-error.ts';
import { withVersion } from './version.ts';

/** The width of the top-level help if it is not printed to a terminal. */
const HELP_COLUMNS = 100;

/** Runs a command line and returns its exit code. */
export async function commandLine(argv: readonly string[]): Promise<number> {
  const code = await runCommand(argv);
  await signalsHandled();
  const unwritten = takeWriteError();
  // Standard output has the result, so this error is never JSON.
  return unwritten === undefined ? code : reportError(unwritten, false);
}

async function runCommand(argv: readonly string[]): Promise<number> {
  let code = 0;
  const exit = (of: number) => {
    code = of;
  };
  const program = withVersion(new Command('blackstart'))
    .description(
      'Chaos tests for high-availability clusters: inject faults, measure downtime and data loss.',
    )
    .addHelpText('after', EXAMPLES)
    .showHelpAfterError('(blackstart --help shows the commands and examples)')
    .configureOutput({
      getOutHelpWidth: () => process.stdout.columns || HELP_COLUMNS,
      getErrHelpWidth: () => process.stderr.columns || HELP_COLUMNS,
    })
    .configureHelp({ subcommandTerm: (command) => command.name() });
  // After these commands, --version chooses a product's version. Blackstart's own --version would exit with 0, like a pass.
  if (['run', 'prepare', 'gate', 'explore', 'sweep', 'compare', 'up'].includes(argv[0] ?? ''))
    program.enablePositionalOptions();
  let beside: number | undefined;
  program.hook('preAction', async (_, command) => {
    // Loading the command has kept this process from hearing Ctrl-C.
    await signalsHandled();
    beside = await besideEngine(command, argv);
    // Commander has no other way to skip an action.
    if (beside !== undefined) throw new Error('the command has run beside Docker');
  });
  try {
    await loadOwnProducts(process.cwd());
    await addCommands(program, argv, exit);
    for (const command of withCommands(program)) {
      command.configureOutput({ outputError: (text, write) => write(printable(text)) });
      citePagesInHelp(command.exitOverride());
    }
    await program.parseAsync([...argv], { from: 'user' });
    return code;
  } catch (error) {
    return (
      beside ?? reportError(await unlessInterrupted(error, interrupted), argv.includes('--json'))
    );
  }
}

/** Loads the file that defines the user's custom products, from this folder or a parent. */
async function loadOwnProducts(folder: string): Promise<void> {
  const file = findUserConfig(folder);
  if (file !== undefined) await importUserFile(file);
}

/** A command and all of its subcommands, recursively. */
const withCommands = (command: Command): readonly Command[] => [
  command,
  ...command.commands.flatMap(withCommands),
];

/** Descriptions get their paths before they are wrapped. Headings and examples get them when they are written. */
function citePagesInHelp(command: Command): void {
  command
    .configureHelp({ ...command.configureHelp(), styleDescriptionText: withPagePaths })
    .configureOutput({ writeOut: (text) => process.stdout.write(withPagePaths(text)) });
}

const EXAMPLES = `
Examples:
  blackstart init                          find the clusters of the Compose project in this folder
  blackstart run blackout                  cut their power; measure downtime and data loss
  blackstart gate --baseline origin/main   check that your change makes neither worse
  blackstart init site.yml -i inventory    start from an Ansible playbook instead
  blackstart run galera-kill               kill a node of a built-in Galera cluster
  blackstart up galera                     start a cluster to inject faults by hand
  blackstart doctor                        check this host and show how to fix problems

Exit codes: 0 pass, 1 fail, 2 unknown, 3 error, 64 wrong usage.
The manual: docs/README.md`;

const STARTS_CLUSTERS = [
  'run',
  'gate',
  'advise',
  'compare',
  'explore',
  'shrink',
  'sweep',
  'replay',
  'up',
  'attach',
  'doctor',
  'clean',
];

/** These talk to the daemon of a cluster that is up. `save` is that of `scenario`. */
const USES_CLUSTER = [
  'status',
  'fault',
  'heal',
  'step',
  'load',
  'shell',
  'logs',
  'capture',
  'down',
  'save',
];

/**
 * Runs a command in a container on the Docker host, if it needs containers that this host cannot reach. Returns its
 * exit code, or undefined if the command should run in this process.
 */
async function besideEngine(
  command: Command,
  argv: readonly string[],
): Promise<number | undefined> {
  const { dryRun, on, prove, start, force, reports = 'reports' } = command.opts();
  const starts =
    command.name() === 'init'
      ? start === true && (force === true || !existsSync(PROJECT_FILE))
      : STARTS_CLUSTERS.includes(command.name()) && (command.name() !== 'advise' || prove === true);
  if (dryRun === true || on !== undefined || !(starts || (await usesClusterElsewhere(command))))
    return undefined;
  const { engineOutOfReach, runBeside } = await import('../platforms/docker/beside/run.ts');
  const docker = await engineOutOfReach(process.env);
  if (docker === undefined) return undefined;
  process.env[USERS_PACKAGE] = packageFolder;
  const { showActivity } = await import('./terminal/activity.ts');
  using shown = new DisposableStack();
  const { progress } = shown.use(showActivity());
  const named = starts
    ? argv.slice(1).map((word) => word.replace(/^.*=/, '').replace(/#[^/]*$/, ''))
    : [];
  return await runBeside({
    docker,
    reports,
    progress,
    command: [`lib/cli/main${extname(import.meta.filename)}`, ...argv],
    paths: [...named.filter((path) => existsSync(path)), ...(starts ? [reports] : [])],
    say: (line) => {
      shown.dispose();
      console.error(line);
    },
  });
}

/** Whether the command needs a running cluster, and this host has none. The cluster may then be on the Docker host. */
async function usesClusterElsewhere(command: Command): Promise<boolean> {
  if (!USES_CLUSTER.includes(command.name())) return false;
  const { clusters } = await import('../tools/by-hand/clusters.ts');
  return clusters(process.env).length === 0;
}
