let firstCode: number | undefined;

/**
 * Exits as soon as all output is written or its reader is gone. Node writes to pipes
 * asynchronously, so `process.exit` alone would lose pending output. The first exit code wins.
 */
export async function endProcess(code: number): Promise<never> {
  firstCode ??= code;
  await Promise.all([process.stdout, process.stderr].map(written));
  process.exit(firstCode);
}

/** Ignores write errors, because a reader that exits early (`| head`) is not a failure. */
export function ignoreClosedPipes(): void {
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
}

const written = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((resolve) => {
    stream.write('', () => resolve());
  });
