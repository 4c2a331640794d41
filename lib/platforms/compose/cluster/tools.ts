/**
 * Where every container has the folder /tools of images/machine, read-only. The proofs of faults run
 * these programs, so a user's image needs no shell.
 */
export const TOOLS = '/.blackstart';

/** It is linked statically, and its shell has the usual programs built in. */
export const BUSYBOX = `${TOOLS}/busybox`;

/** Replaces the programs that faults run. `date` is linked dynamically, so that clock skew affects it. */
export const withOurTools = ([program = '', ...args]: readonly string[]): readonly string[] =>
  program === 'sh'
    ? [BUSYBOX, program, ...args]
    : [program === 'date' ? `${TOOLS}/date` : program, ...args];
