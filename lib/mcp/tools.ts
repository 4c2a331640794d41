import { z } from 'zod';

/** A command as a tool. Each field of its input is the option of that name, but for those that are its arguments. */
export interface Tool {
  readonly command: readonly string[];
  readonly description: string;
  readonly input: z.ZodRawShape;
  /** Fields of the input, in the order in which the command takes them. */
  readonly arguments: readonly string[];
  readonly effect: 'reads' | 'acts' | 'harms';
}

const text = (meaning: string) => z.string().min(1).describe(meaning);
const texts = (meaning: string) => z.array(z.string().min(1)).describe(meaning);
const flag = (meaning: string) => z.boolean().optional().describe(meaning);
const trials = z.int().positive().optional().describe('How many runs, or pairs of runs at most.');
const name = text('The cluster, where several are up.').optional();

const ofScenario = {
  scenario: text('A name that `list` shows, or a file in YAML or JSON.'),
  seed: z.int().nonnegative().optional().describe('Decides every choice of the run.'),
  config: texts('Folders of configuration on top, each as system=folder.').optional(),
  profile: text('A profile on top: kolla, hardened.').optional(),
};

export const tools: Readonly<Record<string, Tool>> = {
  list: {
    command: ['list'],
    description: 'The scenarios that can be run.',
    input: {},
    arguments: [],
    effect: 'reads',
  },
  plan: {
    command: ['run', '--dry-run'],
    description: 'What a scenario would do to whom, and what its files foretell. Starts nothing.',
    input: ofScenario,
    arguments: ['scenario'],
    effect: 'reads',
  },
  run: {
    command: ['run'],
    description: 'Runs a scenario on containers of its own, and judges it. Takes minutes.',
    input: { ...ofScenario, trials },
    arguments: ['scenario'],
    effect: 'acts',
  },
  judge: {
    command: ['judge'],
    description: 'Measures and judges stored histories again; several are trials of one scenario.',
    input: {
      histories: texts('Paths such as reports/latest/history.jsonl.').min(1),
      expect: text('A file of other expectations.').optional(),
    },
    arguments: ['histories'],
    effect: 'reads',
  },
  gate: {
    command: ['gate'],
    description:
      'Whether a change of configuration is no worse. Takes many minutes, but for a dry run.',
    input: {
      candidate: text('The folder of the files that change.'),
      baseline: text('The folder of today’s files, or a profile.').optional(),
      scenario: texts('Compare on these scenarios alone.').optional(),
      budget: text('Begin no pair of runs that would end later: 30m.').optional(),
      trials,
      'dry-run': flag('Start nothing: what differs, and what the files alone tell.'),
    },
    arguments: [],
    effect: 'acts',
  },
  advise: {
    command: ['advise'],
    description: 'At most three changes that would shorten the outages of a run.',
    input: {
      run: text('Its folder, such as reports/latest.'),
      prove: flag('Hold each against the gate. Takes many minutes.'),
      trials,
    },
    arguments: ['run'],
    effect: 'acts',
  },
  up: {
    command: ['up'],
    description:
      'Brings a cluster up under load. It stands until `down`, also after this server has ended.',
    input: {
      topology: text('Such as galera, or a file of a scenario.'),
      settings: texts('Settings of the topology, each as name=value.').optional(),
      config: ofScenario.config,
      name,
    },
    arguments: ['topology', 'settings'],
    effect: 'acts',
  },
  status: {
    command: ['status'],
    description: 'Roles, redundancy, load and faults in force of a cluster that is up.',
    input: { name },
    arguments: [],
    effect: 'reads',
  },
  fault: {
    command: ['fault'],
    description:
      'Harms a cluster that is up, or a project that is attached. Returns when that is proven.',
    input: {
      kind: text('Such as kill, pause, partition, power-cycle, disk-stall.'),
      target: texts('Machines, machine/service or a role, and then settings as name=value.').min(1),
      for: text('How long, as 40s; until `heal` if it is not given.').optional(),
      of: text('The system whose role is meant.').optional(),
      name,
    },
    arguments: ['kind', 'target'],
    effect: 'harms',
  },
  heal: {
    command: ['heal'],
    description: 'Ends faults that are in force.',
    input: {
      what: text('A number, a kind or a machine; all if it is not given.').optional(),
      name,
    },
    arguments: ['what'],
    effect: 'acts',
  },
  down: {
    command: ['down'],
    description:
      'Heals everything, takes the cluster down or lets go of the project, and writes the report.',
    input: { name },
    arguments: [],
    effect: 'acts',
  },
};

export type Value = string | number | boolean | readonly string[] | undefined;

/** The words of a command line. No value becomes an option, whatever it begins with. */
export function wordsOf(tool: Tool, input: Readonly<Record<string, Value>>): readonly string[] {
  const options = Object.entries(input)
    .filter(([field]) => !tool.arguments.includes(field))
    .flatMap(([field, value = false]) => {
      if (typeof value === 'boolean') return value ? [`--${field}`] : [];
      return [value].flat().map((one) => `--${field}=${one}`);
    });
  const rest = tool.arguments.flatMap((field) => input[field] ?? []).map(String);
  return [...tool.command, ...options, '--', ...rest];
}
