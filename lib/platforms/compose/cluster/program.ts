import { runProgram } from '../../docker/host/run-program.ts';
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
  { plan, project, name, signal }: ComposeCall,
): Promise<string | undefined> {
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
  if (!failed) return undefined;
  const output = messagesIn(`${stdout ?? ''}\n${stderr ?? ''}`)
    .slice(-LAST_LINES)
    .join('\n');
  return plan.mask(output || String(message));
}
