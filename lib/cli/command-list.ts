import { Command } from 'commander';

/** A command's entry in the top-level help, and how to load the command. */
interface CommandEntry {
  /** One line that fits in 100 columns. Absent for internal commands, which are hidden. */
  readonly description?: string;
  readonly load: (
    exit: (code: number) => void,
    program: Command,
    argv: readonly string[],
  ) => Promise<Command>;
}

/**
 * Adds all commands, in the order of the top-level help. A command's module is loaded only if the
 * arguments name it, because loading all of them takes a second or two.
 */
export async function addCommands(
  program: Command,
  argv: readonly string[],
  exit: (code: number) => void,
): Promise<void> {
  for (const [heading, commands] of Object.entries(groups)) {
    for (const [name, { description, load }] of Object.entries(commands)) {
      const isUsed = argv.includes(name) || argv.includes(COMPLETION);
      const command = isUsed ? await load(exit, program, argv) : new Command(name);
      program.addCommand(command.description(description ?? '').helpGroup(heading), {
        hidden: description === undefined,
      });
    }
  }
  // Without a group, commander's own `help` would get a heading to itself.
  program
    .commandsGroup(SET_UP)
    .helpCommand('help [command]', 'show the options and examples of a command');
}

/** This command needs all others loaded, because it prints their options. */
const COMPLETION = 'completion';

const SET_UP = 'Set up and maintain:';

/** The commands by task, under their headings in the top-level help. */
const groups: Readonly<Record<string, Readonly<Record<string, CommandEntry>>>> = {
  'Run scenarios:': {
    init: {
      description:
        'find your project’s clusters and write blackstart.yaml (docs/start/first-run.md)',
      load: async () => (await import('./commands/run/init.ts')).initCommand(),
    },
    list: {
      description: 'list the scenarios that can be run',
      load: async () => (await import('./commands/run/list.ts')).listCommand(),
    },
    run: {
      description: 'run scenarios, check their assertions and write reports',
      load: async (exit) => (await import('./commands/run/run.ts')).runCommand(exit),
    },
    scenario: {
      description:
        'save a built-in scenario or a manual session as a file (docs/guides/scenarios.md)',
      load: async () => (await import('./commands/run/scenario.ts')).scenarioCommand(),
    },
  },
  'Check a configuration:': {
    gate: {
      description: 'check that a configuration change does not increase downtime or data loss',
      load: async (exit) => (await import('./commands/gate/gate.ts')).gateCommand(exit),
    },
    advise: {
      description: 'suggest settings that would shorten the outages of a run, and test them',
      load: async () => (await import('./commands/gate/advise.ts')).adviseCommand(),
    },
    compare: {
      description: 'compare several topologies under the same faults (docs/guides/compare.md)',
      load: async (exit) =>
        (await import('./commands/experiments/compare.ts')).compareCommand(exit),
    },
    trial: {
      load: async () => (await import('./commands/gate/child-run.ts')).childRunCommand(),
    },
  },
  'Inject faults by hand:': {
    up: {
      description: 'start a cluster to inject faults by hand (docs/guides/by-hand.md)',
      load: async () => (await import('./commands/cluster/up.ts')).upCommand(),
    },
    attach: {
      description: 'inject faults into a Compose project that is running (docs/guides/attach.md)',
      load: async () => (await import('./commands/cluster/attach.ts')).attachCommand(),
    },
    status: {
      description: 'show roles, redundancy, load and active faults',
      load: async () => (await import('./commands/cluster/status.ts')).statusCommand(),
    },
    fault: {
      description: 'inject a fault now and verify that it took effect',
      load: async (exit) => (await import('./commands/cluster/fault.ts')).faultCommand(exit),
    },
    heal: {
      description: 'undo one active fault, or all of them',
      load: async (exit) => (await import('./commands/cluster/heal.ts')).healCommand(exit),
    },
    step: {
      description:
        'do and record an operator’s action, such as a command (docs/guides/runbooks.md)',
      load: async (exit, _, argv) =>
        (await import('./commands/cluster/step.ts')).stepCommand(exit, argv),
    },
    load: {
      description: 'start or stop background load',
      load: async () => (await import('./commands/cluster/load.ts')).loadCommand(),
    },
    shell: {
      description: 'open a shell or run a command in the container of a service',
      load: async (exit) => (await import('./commands/cluster/shell.ts')).shellCommand(exit),
    },
    logs: {
      description: 'show the log of a service, with times in seconds since the run started',
      load: async () => (await import('./commands/cluster/logs.ts')).logsCommand(),
    },
    capture: {
      description: 'capture the traffic between a machine and its peers as a pcap file',
      load: async () => (await import('./commands/cluster/capture.ts')).captureCommand(),
    },
    down: {
      description: 'heal all faults, check the data, stop the cluster and write the report',
      load: async (exit) => (await import('./commands/cluster/down.ts')).downCommand(exit),
    },
    keeper: {
      load: async () => (await import('./commands/cluster/daemon.ts')).daemonCommand(),
    },
  },
  'Find and reproduce failures:': {
    explore: {
      description: 'search for the faults, and the moments, at which the cluster fails',
      load: async (exit) =>
        (await import('./commands/experiments/explore.ts')).exploreCommand(exit),
    },
    shrink: {
      description: 'reduce a failing scenario to the fewest and shortest faults that still fail',
      load: async (exit) => (await import('./commands/experiments/shrink.ts')).shrinkCommand(exit),
    },
    sweep: {
      description: 'repeat a fault at different moments, such as between two health checks',
      load: async (exit) => (await import('./commands/experiments/sweep.ts')).sweepCommand(exit),
    },
    replay: {
      description: 'repeat a stored run and compare the two results',
      load: async (exit) => (await import('./commands/experiments/replay.ts')).replayCommand(exit),
    },
  },
  'Work with results:': {
    report: {
      description: 'write the report files of a stored run again, with this version',
      load: async (exit) => (await import('./commands/results/report.ts')).reportCommand(exit),
    },
    judge: {
      description: 'evaluate stored histories again, without starting a cluster',
      load: async (exit) => (await import('./commands/results/judge.ts')).judgeCommand(exit),
    },
    merge: {
      description: 'make one verdict of the shards of several hosts (docs/guides/shards.md)',
      load: async (exit) => (await import('./commands/results/merge.ts')).mergeCommand(exit),
    },
    trend: {
      description: 'summarise all stored runs: latest results, flaky scenarios, growing downtime',
      load: async (exit) => (await import('./commands/results/trend.ts')).trendCommand(exit),
    },
    bundle: {
      description: 'pack a run into one archive, with secrets masked',
      load: async () => (await import('./commands/results/bundle.ts')).bundleCommand(),
    },
  },
  [SET_UP]: {
    doctor: {
      description: 'check that this host can run scenarios, and show how to fix problems',
      load: async (exit) => (await import('./commands/setup/doctor.ts')).doctorCommand(exit),
    },
    prepare: {
      description: 'set up Docker and build all images in advance',
      load: async () => (await import('./commands/setup/prepare.ts')).prepareCommand(),
    },
    clean: {
      description: 'remove what earlier runs left behind, and undo faults in attached projects',
      load: async (exit) => (await import('./commands/setup/clean.ts')).cleanCommand(exit),
    },
    mcp: {
      description: 'serve Blackstart to MCP clients, such as AI assistants (docs/guides/mcp.md)',
      load: async () => (await import('./commands/setup/mcp.ts')).mcpCommand(),
    },
    [COMPLETION]: {
      description: 'print a completion script for bash, zsh or fish',
      load: async (_, program) =>
        (await import('./commands/setup/completion.ts')).completionCommand(program),
    },
  },
};
