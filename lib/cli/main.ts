import './short-pauses.ts';
import './compile-cache.js';
import { signalsHandled } from '../core/async/signals.ts';
import { codeOf, HarnessError } from '../core/errors/errors.ts';
import { commandLine } from './command-line.ts';
import { exitOnCtrlC } from './interruption.ts';
import { reportError } from './report-error.ts';
import { filterConsoleOutput } from './terminal/printable.ts';

const streams = [process.stdout, process.stderr];
let firstCode: number | undefined;
let lostOutput: Error | undefined;

// A reader that exits early (`| head`), or a terminal that was closed, is not a failure.
process.stderr.on('error', () => {});
process.stdout.on('error', (error) => {
  if (!['EPIPE', 'EIO'].includes(codeOf(error))) lostOutput ??= error;
});
filterConsoleOutput();
exitOnCtrlC();

// Node exits with 1 on an uncaught exception, which would be mistaken for the verdict `fail`.
process.on('uncaughtException', (error) => endProcess(reportError(error, false)));

await endProcess(await commandLine(process.argv.slice(2)));

/**
 * Exits as soon as all output is written or its reader is gone. Node writes to pipes
 * asynchronously, so `process.exit` alone would lose pending output. The first exit code wins.
 */
async function endProcess(code: number): Promise<never> {
  firstCode ??= code;
  await Promise.all(streams.map((stream) => new Promise((written) => stream.write('', written))));
  await signalsHandled();
  if (lostOutput === undefined) process.exit(firstCode);
  const hint = 'Free space where it goes, or redirect it elsewhere.';
  const message = `cannot write the standard output: ${lostOutput.message}`;
  process.exit(reportError(new HarnessError('NOT_WRITTEN', message, { hint }), false));
}
