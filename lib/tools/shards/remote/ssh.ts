import { statSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../../../clusters/config-files/read.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { runProgram } from '../../../core/run-program.ts';
import { shortLines } from '../../../core/text/short-line.ts';
import { writeReportFile } from '../../../run/store/report-file.ts';
import { ATTEMPTS, exitCodeOf, type RemoteJob, type RemoteOptions, SENT } from './remote-job.ts';

export interface SshOptions extends RemoteOptions {
  readonly hosts: readonly string[];
  /** What `blackstart --version` must print on every host. */
  readonly version: string;
}

/** No prompts, and a host that stops answering is given up after 20 s. */
const SSH_OPTIONS = [
  'BatchMode=yes',
  'ConnectTimeout=10',
  'ServerAliveInterval=5',
  'ServerAliveCountMax=3',
];

/** The time that an interrupted shard gets to undo its faults before its folder is removed. */
const UNDONE_WITHIN_SECONDS = 60;

/** Runs the pending shards of a job with GNU parallel, one at a time on each host, and brings their folders back. */
export async function runOverSsh(job: RemoteJob, options: SshOptions): Promise<void> {
  const { progress, signal } = options;
  progress(`connecting to ${options.hosts.length} hosts`);
  const hosts = await usableHosts(job, options);
  const workdir = `.cache/blackstart/${job.name}`;
  const showProgress = (): void => {
    const back = job.pending.filter((index) => exitCodeOf(job, index) !== undefined).length;
    progress(`${back} of ${job.pending.length} shards are back from ${hosts.length} hosts`);
    cancel = monotonicClock.alarm(1_000, showProgress);
  };
  let cancel = monotonicClock.alarm(0, showProgress);
  try {
    await parallel(job, { hosts, signal, input: job.pending.join('\n') }, [
      // Every dead host may use up one try. The script itself limits the attempts that do start.
      '--workdir',
      workdir,
      '--retries',
      `${hosts.length + ATTEMPTS}`,
      // What follows `/./` is the path on the host.
      ...[...SENT.map((name) => `${job.outbox}/./${name}`), 'shards/{}/'].flatMap((path) => [
        '--transferfile',
        path,
      ]),
      '--return',
      'shards/{}/',
      'sh shard.sh {}',
    ]);
  } finally {
    cancel();
    progress('removing the job’s files from the hosts');
    const wait = `for _ in $(seq ${UNDONE_WITHIN_SECONDS}); do ls -d ${workdir}/project-* || break; sleep 1; done`;
    await parallel(job, { hosts }, [
      '--nonall',
      '--quote',
      'sh',
      '-c',
      `${wait}; rm -rf ${workdir}`,
    ]);
  }
}

/** The hosts that answer and have what a shard needs. Each of the others gets a warning. */
async function usableHosts(
  job: RemoteJob,
  { hosts, version, warn, signal }: SshOptions,
): Promise<readonly string[]> {
  const check = 'rsync --version > /dev/null && perl -e 1 && blackstart --version';
  const { stdout, stderr } = await parallel(job, { hosts, signal }, ['--nonall', '--tag', check]);
  signal.throwIfAborted();
  const saidBy = (host: string, output: string): string | undefined =>
    output
      .split('\n')
      .findLast((line) => line.startsWith(`${host}\t`))
      ?.slice(host.length)
      .trim();
  const answers = hosts.map((host) => ({
    host,
    found: saidBy(host, stdout),
    problem: saidBy(host, stderr) ?? 'no answer',
  }));
  const other = answers.find(({ found }) => found !== undefined && found !== version);
  if (other !== undefined) {
    throw new UsageError(`${other.host}: expected Blackstart ${version}, found ${other.found}`, {
      hint: 'Install the same package on every host: npm install --global <the file of the package>.',
    });
  }
  const unusable = answers
    .filter(({ found }) => found === undefined)
    .map(({ host, problem }) => `${host}: ${problem}`);
  if (unusable.length === hosts.length) {
    throw new HarnessError(
      'NO_HOST',
      `no host can be used:\n  ${unusable.slice(0, 10).join('\n  ')}`,
      {
        hint: '`ssh <host> blackstart doctor` must work without a prompt. Each host also needs rsync and perl.',
      },
    );
  }
  for (const reason of unusable) warn(`not used: ${reason}`);
  return answers.filter(({ found }) => found !== undefined).map(({ host }) => host);
}

interface ParallelOptions {
  readonly hosts: readonly string[];
  readonly signal?: AbortSignal;
  readonly input?: string;
}

async function parallel(
  { folder }: RemoteJob,
  { hosts, signal, input = '' }: ParallelOptions,
  args: readonly string[],
): Promise<{ readonly stdout: string; readonly stderr: string }> {
  // `1/` is the number of CPUs that parallel assumes. Two runs on one host would distort each other's times.
  writeReportFile(join(folder, 'hosts'), hosts.map((host) => `1/${host}\n`).join(''));
  const ssh = [
    process.env['PARALLEL_SSH'] || 'ssh',
    ...SSH_OPTIONS.map((option) => `-o ${option}`),
  ].join(' ');
  const { stdout, stderr, code } = await runProgram(
    'parallel',
    [
      '--plain',
      '--ssh',
      ssh,
      '--sshloginfile',
      join(folder, 'hosts'),
      '--jobs',
      args.includes('--nonall') ? '50' : '1',
      ...args,
    ],
    {
      cwd: folder,
      input,
      reject: false,
      env: { PARALLEL_SHELL: '/bin/sh' },
      ...(signal && { cancelSignal: signal }),
    },
  );
  if (code === 'ENOENT' || /^parallel: invalid option/m.test(String(stderr))) {
    throw new HarnessError('NO_PARALLEL', '--on: expected GNU parallel on this host, found none', {
      hint: 'Install it, with ssh and rsync: apt-get install parallel openssh-client rsync.',
    });
  }
  return { stdout: String(stdout), stderr: String(stderr) };
}

/** The only form of line that is accepted, because GNU parallel would run any other line as a command. */
const LOGIN = /^(?:\w[\w.-]*@)?\w[\w.-]*(?::\d{1,5})?$/;

const hint =
  'Write one host on each line, as `host`, `user@host` or `user@host:port`. Put other settings into ~/.ssh/config.';

/** The distinct SSH logins of a hosts file. `#` begins a comment. */
export function readHosts(path: string): readonly string[] {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    throw new UsageError(
      `--on: expected \`kubernetes\` or a file with hosts, found no file '${path}'`,
      {
        hint,
      },
    );
  }
  const lines = readText(path)
    .split(/\r\n?|\n/)
    .map((line) => line.replace(/#.*/, '').trim());
  const wrong = lines.findIndex(
    (line) => line !== '' && (!LOGIN.test(line) || Number(line.split(':')[1]) > 65_535),
  );
  if (wrong >= 0) {
    throw new UsageError(
      `${path}:${wrong + 1}: expected a host, found '${shortLines(lines[wrong] ?? '', 80)}'`,
      { hint },
    );
  }
  const hosts = [...new Set(lines.filter((line) => line !== ''))];
  if (hosts.length > 0) return hosts;
  throw new UsageError(`${path}: expected at least one host, found none`, { hint });
}
