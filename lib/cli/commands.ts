import { Command } from 'commander';

/** What the overview says of a command, and where the rest of it is. */
interface Listed {
  /** None for a command that no person uses. */
  readonly description?: string;
  readonly load: (exit: (code: number) => void, program: Command) => Promise<Command>;
}

/**
 * All commands, in the order of the overview. A file is read only if its command may be the one that is
 * used: all of them together take a second or two.
 */
export async function addCommands(
  program: Command,
  argv: readonly string[],
  exit: (code: number) => void,
): Promise<void> {
  for (const [name, { description, load }] of Object.entries(commands)) {
    const isUsed = argv.includes(name) || argv.includes(NAMES_ALL);
    const command = isUsed ? await load(exit, program) : new Command(name);
    program.addCommand(command.description(description ?? ''), {
      hidden: description === undefined,
    });
  }
}

/** It prints the options of every other one. */
const NAMES_ALL = 'completion';

const commands: Readonly<Record<string, Listed>> = {
  run: {
    description: 'run scenarios, judge them and write their reports',
    load: async (exit) => (await import('./run.ts')).runCommand(exit),
  },
  gate: {
    description: 'compare a configuration with another one, and say whether it is no worse',
    load: async (exit) => (await import('./gate.ts')).gateCommand(exit),
  },
  advise: {
    description: 'say which settings would shorten the outages of a run, and prove it',
    load: async () => (await import('./advise.ts')).adviseCommand(),
  },
  sweep: {
    description:
      'let one blow fall at moments spread over a timer’s period, and draw what it costs',
    load: async (exit) => (await import('./sweep.ts')).sweepCommand(exit),
  },
  trial: {
    load: async () => (await import('./trial.ts')).trialCommand(),
  },
  explore: {
    description: 'try random schedules on a topology until one breaks what it promises',
    load: async (exit) => (await import('./explore.ts')).exploreCommand(exit),
  },
  shrink: {
    description: 'drop and shorten blows for as long as the same expectation fails',
    load: async (exit) => (await import('./shrink.ts')).shrinkCommand(exit),
  },
  replay: {
    description: 'run a stored run again as it was, and compare both',
    load: async (exit) => (await import('./replay.ts')).replayCommand(exit),
  },
  bundle: {
    description: 'put a run into one archive, without secrets',
    load: async () => (await import('./bundle.ts')).bundleCommand(),
  },
  list: {
    description: 'show the scenarios that can be run',
    load: async () => (await import('./list.ts')).listCommand(),
  },
  scenario: {
    description: 'scenarios as files: docs/scenarios.md',
    load: async () => (await import('./scenario.ts')).scenarioCommand(),
  },
  up: {
    description: 'bring a cluster up, to break it by hand: docs/by-hand.md',
    load: async () => (await import('./up.ts')).upCommand(),
  },
  attach: {
    description: 'break a running Compose project by hand, and leave it as it was: docs/attach.md',
    load: async () => (await import('./attach.ts')).attachCommand(),
  },
  status: {
    description: 'show roles, redundancy, load, and the faults in force',
    load: async () => (await import('./status.ts')).statusCommand(),
  },
  fault: {
    description: 'do harm, now: returns when it is done and proven, and it stays in force',
    load: async (exit) => (await import('./fault.ts')).faultCommand(exit),
  },
  heal: {
    description: 'end a fault that is in force, or all of them',
    load: async (exit) => (await import('./heal.ts')).healCommand(exit),
  },
  load: {
    description: 'begin and end what is asked of the cluster in the background',
    load: async () => (await import('./load.ts')).loadCommand(),
  },
  shell: {
    description: 'open a shell, or run a command, beside the processes of a service',
    load: async (exit) => (await import('./shell.ts')).shellCommand(exit),
  },
  logs: {
    description: 'show what a service has written, with the seconds of the run before it',
    load: async () => (await import('./logs.ts')).logsCommand(),
  },
  capture: {
    description: 'capture what passes between a machine and its peers, as the peers see it (pcap)',
    load: async () => (await import('./capture.ts')).captureCommand(),
  },
  down: {
    description: 'heal everything, read every node, and take the cluster down: writes its report',
    load: async (exit) => (await import('./down.ts')).downCommand(exit),
  },
  keeper: {
    load: async () => (await import('./keeper.ts')).keeperCommand(),
  },
  prepare: {
    description: 'set everything up that runs need: the engine, the base image, all images',
    load: async () => (await import('./prepare.ts')).prepareCommand(),
  },
  doctor: {
    description: 'show what this machine has and lacks, and the cure',
    load: async (exit) => (await import('./doctor.ts')).doctorCommand(exit),
  },
  clean: {
    description:
      'remove whatever earlier runs left: containers, networks, volumes, disks with their mounts and loop devices; cure what they left in attached projects',
    load: async (exit) => (await import('./clean.ts')).cleanCommand(exit),
  },
  judge: {
    description: 'measure and judge stored histories again; several are trials of one scenario',
    load: async (exit) => (await import('./judge.ts')).judgeCommand(exit),
  },
  trend: {
    description: 'show what all runs show together: the night, histories, what is flaky or drifts',
    load: async () => (await import('./trend.ts')).trendCommand(),
  },
  report: {
    description: "write a run's report anew from its history, with today's measures",
    load: async (exit) => (await import('./report.ts')).reportCommand(exit),
  },
  mcp: {
    description: 'serve these commands to assistants and programs: docs/mcp.md',
    load: async () => (await import('./mcp.ts')).mcpCommand(),
  },
  [NAMES_ALL]: {
    description: 'print what bash, zsh or fish read to complete commands',
    load: async (_, program) => (await import('./completion.ts')).completionCommand(program),
  },
};
