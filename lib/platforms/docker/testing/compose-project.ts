import { execa } from 'execa';
import { HarnessError } from '../../../core/errors/errors.ts';

export interface ComposeProjectOptions {
  /** The command that starts Compose on this host. */
  readonly words: readonly string[];
  /** The project name, which prefixes its containers and networks. */
  readonly name: string;
  /** Relative paths are resolved from the first file. Later files override it. */
  readonly files: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** The Compose commands that a user would run, under a separate project name. */
export interface ComposeProject {
  /** Builds the images of these services. */
  build(services: readonly string[]): Promise<void>;
  up(profile: string): Promise<void>;
  /** Removes its containers and networks. */
  down(profile: string): Promise<void>;
}

const WITHIN_MS = 300_000;

export function composeProject(options: ComposeProjectOptions): ComposeProject {
  const { words, name, files, env } = options;
  const [program = '', ...first] = words;
  const compose = async (...args: readonly string[]): Promise<void> => {
    const all = [...first, '-p', name, ...files.flatMap((file) => ['-f', file]), ...args];
    const { exitCode, all: output } = await execa(program, all, {
      env,
      all: true,
      reject: false,
      timeout: WITHIN_MS,
    });
    if (exitCode === 0) return;
    throw new HarnessError('COMPOSE', `${program} ${args.join(' ')}: code ${exitCode}`, {
      hint: `Its output:\n${output}`,
    });
  };
  return {
    build: (services) => compose('build', ...services),
    up: (profile) => compose('--profile', profile, 'up', '--detach', '--no-build'),
    // Their data is discarded with them, so they need no graceful shutdown.
    down: (profile) => compose('--profile', profile, 'down', '--timeout', '1'),
  };
}
