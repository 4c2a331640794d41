import { runProgram } from '../../../core/run-program.ts';
import type { ComposePlan, Definition } from '../project/plan.ts';
import {
  composeCommand,
  composeInput,
  composeSurroundings,
  messagesIn,
} from '../project/program.ts';

export interface ComposeCall {
  readonly plan: ComposePlan;
  /** It is given on standard input, so that its secrets are written nowhere. */
  readonly project: Definition;
  readonly name: string;
  readonly signal?: AbortSignal | undefined;
}

/** Enough for the error of a build step. */
const LAST_LINES = 15;

/** Runs a Compose command. Resolves to the end of its output, masked, if it fails. */
export async function runCompose(
  args: readonly string[],
  call: ComposeCall,
): Promise<string | undefined> {
  const { failed, output } = await askCompose(args, call);
  return failed ? output : undefined;
}

export interface ComposeAnswer {
  readonly failed: boolean;
  readonly stdout: string;
  /** The end of both outputs, masked. */
  readonly output: string;
}

export async function askCompose(
  args: readonly string[],
  { plan, project, name, signal }: ComposeCall,
): Promise<ComposeAnswer> {
  const [program, ...start] = composeCommand(plan.source);
  const { failed, stdout, stderr, message } = await runProgram(
    program,
    [...start, '--progress', 'plain', '-p', name, '-f', '-', ...args],
    {
      ...composeSurroundings(plan.source),
      input: composeInput(project),
      reject: false,
      ...(signal && { cancelSignal: signal }),
    },
  );
  const output = messagesIn(`${stdout ?? ''}\n${stderr ?? ''}`)
    // Drop the warning about orphans: a run has containers for all its revisions.
    .filter((line) => !line.startsWith('Found orphan containers'))
    .slice(-LAST_LINES)
    .join('\n');
  return { failed, stdout: String(stdout ?? ''), output: plan.mask(output || (message ?? '')) };
}
