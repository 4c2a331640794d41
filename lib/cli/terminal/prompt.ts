import { createInterface } from 'node:readline/promises';

/** Asks the user for permission to run commands. */
export type Confirm = (question: string, commands: readonly string[]) => Promise<boolean>;

/** Prompts on the terminal. Pressing only Enter means yes. */
export const ask: Confirm = async (question, commands) => {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const lines = [question, ...commands.map((command) => `    ${command}`), '[Y/n] '];
  try {
    return /^(y|yes)?$/i.test((await terminal.question(lines.join('\n'))).trim());
  } finally {
    terminal.close();
  }
};
