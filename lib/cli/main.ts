import './short-pauses.ts';
import './compile-cache.ts';
import { commandLine, complain } from './command-line.ts';
import { endProcess, outliveReaders } from './end-process.ts';
import { sayPrintable } from './printable.ts';

outliveReaders();
sayPrintable();

// Node exits with 1 on an uncaught exception, which would be mistaken for the verdict `fail`.
process.on('uncaughtException', (error) => endProcess(complain(error, false)));

await endProcess(await commandLine(process.argv.slice(2)));
