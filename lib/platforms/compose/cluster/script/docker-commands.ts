import { basename } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import type Docker from 'dockerode';
import { messageOf } from '../../../../core/errors/errors.ts';
import { runProgram } from '../../../../core/run-program.ts';
import type { PlannedContainer } from '../../../../model/deployment/plan.ts';
import { demultiplex } from '../../../docker/api/output.ts';
import { createExec } from '../../../docker/api/own-sync.ts';
import { BUSYBOX } from '../../../docker/api/tools.ts';
import type { ComposePlan } from '../../project/plan.ts';
import { serviceIn } from '../../project/project.ts';

/** A container that a script may act on. */
export interface ScriptTarget {
  readonly planned: PlannedContainer;
  readonly container: Docker.Container;
}

type Answer =
  | {
      readonly exitCode: number;
      readonly output?: string | Buffer;
      readonly errors?: string | Buffer;
    }
  /** A file of the script, or `-` for its standard input. */
  | { readonly needsInput: string };

/** Executes the arguments of a `docker` command. Rejects if it is none that a script may use. */
export type DockerCommands = (
  args: readonly string[],
  input: Buffer | undefined,
) => Promise<Answer>;

/** For a rollout: executes the commands that stop, replace and start containers. Undefined for any other. */
export type Lifecycle = (command: {
  readonly verb: string;
  readonly args: readonly string[];
  readonly isCompose: boolean;
}) => Promise<Answer> | undefined;

interface Context {
  readonly lifecycle?: Lifecycle;
  readonly docker: Docker;
  readonly plan: ComposePlan;
  readonly targets: readonly ScriptTarget[];
}

/** Commands that need not run, because the project is already new and running when a script begins. */
const DONE_BEFORE = ['down', 'rm', 'pull', 'build', 'up'];

/** The `docker` and `docker compose` of a user's script. They know only the containers of one run. */
export function dockerCommands(context: Context): DockerCommands {
  let hasActed = false;
  return async (args, input) => {
    const isCompose = args[0] === 'compose';
    const [verb = 'version', ...rest] = split(
      args.slice(isCompose || args[0] === 'container' ? 1 : 0),
    ).words;
    const answer = context.lifecycle?.({ verb, args: rest, isCompose });
    if (answer !== undefined) return answer;
    const {
      values,
      words: [name = '', ...more],
    } = split(rest);
    const named = (one: string) => targetNamed(one, Number(values.index ?? 1), context);
    if (
      ['version', 'info'].includes(verb) ||
      (isCompose && !hasActed && DONE_BEFORE.includes(verb))
    )
      return { exitCode: 0 };
    hasActed ||= verb === 'exec' || verb === 'cp';
    switch (verb) {
      case 'exec':
        if ((isCompose || values.interactive === true) && input === undefined)
          return { needsInput: '-' };
        return execute(context.docker, named(name), input, {
          Cmd: more,
          User: String(values.user ?? ''),
          WorkingDir: String(values.workdir ?? ''),
          Env: (values.env ?? []).map(String),
        });
      case 'cp': {
        const [, target, path = ''] = /^([^/:]+):(.+)$/.exec(more[0] ?? '') ?? [];
        if (target === undefined) break;
        if (input === undefined) return { needsInput: name };
        return execute(context.docker, named(target), input, {
          Cmd: [BUSYBOX, 'sh', '-c', COPY, path, basename(name)],
          User: '0',
        });
      }
      case 'ps': {
        if (values.filter !== undefined || values.format !== undefined) break;
        const listed = name === '' ? context.targets : [name, ...more].map(named);
        return { exitCode: 0, output: listed.map(({ planned }) => `${planned.id}\n`).join('') };
      }
      case 'inspect': {
        const format = String(values.format ?? split(more).values.format ?? '{{json .}}');
        const { planned, container } = named(name);
        // Docker does not know the addresses of a run.
        const own = context.plan.namespaces.find(({ id }) => id === planned.namespace);
        if (format.includes('IPAddress'))
          return { exitCode: 0, output: `${own?.interfaces[0]?.address}\n` };
        return realDocker(['inspect', `--format=${format}`, container.id]);
      }
      case 'logs':
      case 'restart':
        if (name === '') break;
        return realDocker([verb, ...[name, ...more].map((one) => named(one).container.id)]);
      default:
    }
    throw new Error(
      `it runs \`docker ${isCompose ? 'compose ' : ''}${verb}\` in a way that Blackstart does not pass on`,
    );
  };
}

const COPY = 'to=$0; [ -d "$to" ] && to=$to/$1; cat > "$to" && chmod 755 "$to"';

const WITH_VALUE = { type: 'string' } as const;

/** The options of those commands that have a value, or an effect here. Before Compose's command, `-f` is a file. */
const OPTIONS = {
  interactive: { type: 'boolean', short: 'i' },
  env: { ...WITH_VALUE, short: 'e', multiple: true },
  user: { ...WITH_VALUE, short: 'u' },
  workdir: { ...WITH_VALUE, short: 'w' },
  format: { ...WITH_VALUE, short: 'f' },
  'project-name': { ...WITH_VALUE, short: 'p' },
  'project-directory': WITH_VALUE,
  'env-file': WITH_VALUE,
  file: WITH_VALUE,
  filter: WITH_VALUE,
  index: WITH_VALUE,
  profile: WITH_VALUE,
  tail: WITH_VALUE,
} as const;

type Values = ReturnType<typeof parseArgs<{ options: typeof OPTIONS; strict: false }>>['values'];

/** The options before the first other word, and the words from there on. */
function split(args: readonly string[]): {
  readonly values: Values;
  readonly words: readonly string[];
} {
  const how = { options: OPTIONS, strict: false } as const;
  const { tokens } = parseArgs({ ...how, args: [...args], tokens: true });
  const end = tokens.find(({ kind }) => kind === 'positional')?.index ?? args.length;
  return { values: parseArgs({ ...how, args: args.slice(0, end) }).values, words: args.slice(end) };
}

/** A script names a service, a `container_name`, or `<project>-<service>-<number>` with the name of any folder. */
export function targetNamed(name: string, index: number, { plan, targets }: Context): ScriptTarget {
  const replica = (service: string, number: number) =>
    targets.filter(({ planned }) => planned.service === service)[number - 1];
  const [, stem = '', number] = /^(.+)[-_](\d+)$/.exec(name) ?? [];
  const endings = [...stem.matchAll(/[-_]/g)].map((match) => stem.slice(match.index + 1));
  const found =
    targets.find(({ planned: { id, service } }) =>
      [id, serviceIn(plan.project, service).container_name].includes(name),
    ) ??
    replica(name, index) ??
    endings.map((service) => replica(service, Number(number))).find(Boolean);
  if (found !== undefined) return found;
  throw new Error(`expected a container of the project, found '${name}'`);
}

async function execute(
  docker: Docker,
  { container }: ScriptTarget,
  input: Buffer | undefined,
  command: Docker.ExecCreateOptions,
): Promise<Answer> {
  try {
    const process = await createExec(container, {
      ...command,
      AttachStdin: true,
      AttachStdout: true,
      AttachStderr: true,
    });
    const stream = await process.start({ hijack: true, stdin: true });
    const streams = demultiplex(docker, stream);
    stream.end(input);
    const [output = '', errors = ''] = await Promise.all(streams.map((one) => buffer(one)));
    return { exitCode: (await process.inspect()).ExitCode ?? 1, output, errors };
  } catch (error) {
    // The container is restarting, and the script may be waiting for it.
    return { exitCode: 1, errors: `${messageOf(error)}\n` };
  }
}

async function realDocker(args: readonly string[]): Promise<Answer> {
  const { exitCode = 1, stdout, stderr } = await runProgram('docker', args, { reject: false });
  const lines = (text: unknown) => (text ? `${text}\n` : '');
  return { exitCode, output: lines(stdout), errors: lines(stderr) };
}
