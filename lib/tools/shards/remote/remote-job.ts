import {
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import type { Progress } from '../../../core/async/progress.ts';
import { makeFolder, writing } from '../../../core/errors/write-errors.ts';
import { runProgram } from '../../../core/run-program.ts';
import { printedErrorIn } from '../../../core/text/describe-error.ts';
import { digest } from '../../../core/text/digest.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { newRunId } from '../../../run/run-id.ts';
import { jobOf } from '../job.ts';
import { isFinal, isRecent, readShard, shardFoldersIn } from '../shard-file.ts';
import type { Input } from './input.ts';

/**
 * A command whose shards run on other hosts. A host gets `shard.sh`, `input.tar`, and `shards/<index>`,
 * runs the script, and sends `shards/<index>` back. A second attempt therefore has the verdicts of the first.
 */
export interface RemoteJob extends Disposable {
  readonly name: string;
  /** The job's folder in the reports. Its sub-folder `shards` gets the results. */
  readonly folder: string;
  /** The folder with the files in `SENT`. It is private and temporary, because they contain the project's secrets. */
  readonly outbox: string;
  readonly count: number;
  /** The indexes of the shards that still lack a verdict. */
  readonly pending: readonly number[];
}

export interface RemoteOptions {
  readonly progress: Progress;
  readonly warn: (text: string) => void;
  readonly signal: AbortSignal;
}

export interface RemoteCommand {
  /** The command and its arguments, without `--shard` and `--reports`. */
  readonly words: readonly string[];
  readonly count: number;
}

/** A shard that ends in a harness error is tried this many times in all. */
export const ATTEMPTS = 3;

export const SENT = ['shard.sh', 'input.tar'] as const;

/** Continues the unfinished job with the same command and files, if `reports` has one. Otherwise it makes a new one. */
export async function openRemoteJob(
  { words, count }: RemoteCommand,
  { input, reports }: { readonly input: Input; readonly reports: string },
): Promise<RemoteJob> {
  makeFolder(reports);
  const prefix = `job-${digest([words, count, input.digest, jobOf({})])}`;
  const before = readdirSync(reports)
    .toSorted()
    .findLast((name) => name.startsWith(prefix));
  const isContinued = before !== undefined && isRecent(join(reports, before));
  const folder = resolve(reports, isContinued ? before : `${prefix}-${newRunId(new Date())}`);
  const pending = Array.from({ length: count }, (_, index) => index + 1).filter(
    (index) => !hasVerdict({ folder }, index),
  );
  for (const index of pending) {
    const own = join(folder, 'shards', `${index}`);
    writing(own, () => {
      mkdirSync(own, { recursive: true, mode: 0o700 });
      for (const name of ['attempts', 'exit-code']) rmSync(join(own, name), { force: true });
    });
  }
  const { path: outbox, remove } = mkdtempDisposableSync(join(tmpdir(), 'blackstart-job-'));
  using onFailure = new DisposableStack();
  onFailure.defer(remove);
  writeFileSync(join(outbox, 'shard.sh'), scriptOf({ words, count }));
  await runProgram(
    'tar',
    ['-cf', join(outbox, 'input.tar'), '--no-recursion', '--null', '-T', '-'],
    {
      input: input.files.map((path) => `./${path}\0`).join(''),
    },
  );
  onFailure.move();
  return { name: basename(folder), folder, outbox, count, pending, [Symbol.dispose]: remove };
}

/**
 * The script that runs one shard on a host. It exits with 0 unless another attempt should follow. Its symbolic link
 * lets the user's own files import `blackstart`.
 */
function scriptOf({ words: [command = '', ...rest], count }: RemoteCommand): string {
  return `#!/bin/sh
trap : HUP TERM
out=shards/$1 project=project-$1
rm -rf "$project" && mkdir -p "$out" "$project/node_modules" && tar -xpf input.tar -C "$project" || exit 1
ln -s "$(dirname "$(readlink -f "$(command -v blackstart)")")/.." "$project/node_modules/blackstart"
echo >> "$out/attempts"
cd "$project"
blackstart ${command} --shard "$1/${count}" --reports "../$out" ${rest.map(shellQuote).join(' ')} < /dev/null > "../$out/output.log" 2>&1
code=$?
cd .. && rm -rf "$project"
echo $code > "$out/exit-code"
case $code in 0 | 1 | 2 | 64) exit 0 ;; esac
[ "$(wc -l < "$out/attempts")" -ge ${ATTEMPTS} ]
`;
}

type JobFolder = Pick<RemoteJob, 'folder'>;

export const hasVerdict = ({ folder }: JobFolder, index: number): boolean =>
  shardFoldersIn(join(folder, 'shards', `${index}`))
    .map(readShard)
    .some((one) => typeof one !== 'string' && isFinal(one));

/** The exit code of a shard's last attempt; undefined if none has come back. */
export function exitCodeOf({ folder }: JobFolder, index: number): number | undefined {
  const path = join(folder, 'shards', `${index}`, 'exit-code');
  return existsSync(path) ? Number(readFileSync(path, 'utf8')) : undefined;
}

/** The last lines that a shard has printed. */
export function lastOutputOf({ folder }: JobFolder, index: number): string {
  const path = join(folder, 'shards', `${index}`, 'output.log');
  if (!existsSync(path)) return 'no host has sent it back';
  const output = readFileSync(path, 'utf8').trimEnd();
  const lines = printedErrorIn(output)?.split('\n') ?? output.split('\n').slice(-6);
  return lines.join('\n    ');
}
