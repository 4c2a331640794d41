import { monotonicClock } from '../../lib/core/async/clock.ts';
import { silent } from '../../lib/core/async/progress.ts';
import { HarnessError, UsageError } from '../../lib/core/errors/errors.ts';
import { builtInPlatform } from '../../lib/platforms/built-in/platform.ts';
import { IMAGES_FOLDER } from '../../lib/platforms/docker/images/built-in.ts';
import { probeCapabilities } from '../../lib/platforms/docker/setup/capabilities.ts';
import { type Ready, setUp } from '../../lib/platforms/docker/setup/set-up.ts';
import { rolesReading } from './ansible-roles.ts';
import { ansibleStarts } from './ansible-start.ts';
import { calibrate } from './calibration/calibrate.ts';
import { calibrationReport } from './calibration/report.ts';
import { METRONOME } from './calibration/servers.ts';
import { composeStarts } from './compose-start.ts';
import { cpuReport } from './cpu/report.ts';
import { fillTimes } from './data/fill-times.ts';
import { eventDelays } from './event-delay.ts';
import { flushTimes } from './flush-time.ts';
import { gateTimes } from './gate/times.ts';
import { logCauses } from './reports/log-causes.ts';
import { logRanking } from './reports/log-ranking.ts';
import { longRunReports } from './reports/long-runs.ts';
import { trendOfYear } from './reports/trend-speed.ts';
import { searchRuns } from './search-runs.ts';
import { distributionTimes } from './shards/distribution.ts';
import { mergeTime } from './shards/merge-time.ts';
import { startUpTimes } from './start-up.ts';

const USAGE = `npm run bench                 cpu, flush, calibration and logs, in a few minutes
npm run bench -- ansible [blackstart.yaml]
                              provisioning compared with ansible-playbook, the boot, and a run's overhead
npm run bench -- roles        reading a playbook with 5 and with 50 roles
npm run bench -- calibration  the error of reported recovery times
npm run bench -- compose      the start of a Compose project, compared with docker compose up --wait
npm run bench -- data [protocol or cluster...]
                              filling, compared with each product's bulk loader (needs 6 GB of memory)
npm run bench -- explore [defect...]
                              how many runs a search needs for defects with a narrow moment
npm run bench -- events       the delay from a log line to the fault that waits for it
npm run bench -- flush        the cost of the simulated drive cache
npm run bench -- logs         the ranking of 100 MB of log lines
npm run bench -- causes [reports]
                              how often that ranking finds the known cause of a stored run
npm run bench -- shards       the speed-up on eight SSH hosts, and the merge of 1,000 trials
npm run bench -- trend        the trend of a year with 1,000 runs each night (needs 5 GB)
npm run bench -- long         a report on 1 and on 10 hours of the last npm start (needs 3 GB)
npm run bench -- start        the CPU time of commands, beside one stored run and beside 10,000 (needs 1 GB)
npm run bench -- gate [change or folder of a gate...]
                              the time that real gates need for a verdict, and what they spend it on
npm run bench -- cpu [topology...] [setting=value...]
                              the CPU usage of formed clusters`;

const startedAt = monotonicClock.now();
const note = (what: string) => {
  const seconds = Math.round((monotonicClock.now() - startedAt) / 1_000);
  console.error(`${String(seconds).padStart(3)} s  ${what}`);
};

const [part, ...chosen] = process.argv.slice(2);

const benchmarks = new Map<string, () => Promise<string>>([
  ['gate', () => gateTimes(chosen, note)],
  ['ansible', () => ansibleStarts(note, chosen[0])],
  ['roles', rolesReading],
  ['start', () => startUpTimes(note)],
  ['compose', () => composeStarts(note)],
  ['cpu', () => cpuReport({ chosen, note })],
  ['data', () => fillTimes(chosen, note)],
  ['explore', () => searchRuns(chosen, note)],
  ['events', () => eventDelays(note)],
  ['logs', logRanking],
  ['causes', () => logCauses(chosen[0] ?? 'reports')],
  ['shards', async () => `${await mergeTime(note)}\n${await distributionTimes(note)}`],
  ['trend', trendOfYear],
  ['long', () => longRunReports(note)],
  ['calibration', calibration],
  ['flush', async () => flushTimes(await dockerWith(['machine']))],
]);

/** `logs` runs last: its garbage on the heap would delay the probes of the others. */
const BY_DEFAULT = ['cpu', 'flush', 'calibration', 'logs'];

if (process.argv.some((arg) => ['--help', '-h'].includes(arg))) console.log(USAGE);
else for (const name of part === undefined ? BY_DEFAULT : [part]) await run(name).catch(printError);
process.exit();

async function run(name: string): Promise<void> {
  const benchmark = benchmarks.get(name);
  if (benchmark === undefined) {
    throw new UsageError(`expected one of ${[...benchmarks.keys()].join(', ')}, found '${name}'`, {
      hint: 'npm run bench -- --help',
    });
  }
  note(name);
  console.log(await benchmark());
}

async function calibration(): Promise<string> {
  const ready = await dockerWith(['machine', METRONOME]);
  const { degrader } = await probeCapabilities(ready.docker, ready.images.get('machine') ?? '');
  const platform = builtInPlatform({ ...ready, keep: 'no', degrader });
  return calibrationReport(
    await calibrate({ platform, seed: 1, trials: 100, servers: 4, backOffMs: 5, note }),
  );
}

function dockerWith(images: readonly string[]): Promise<Ready> {
  return setUp({ images, folder: IMAGES_FOLDER, env: process.env, progress: silent });
}

/** Prints a usage error or a harness error with its hint. */
function printError(error: unknown): void {
  if (!(error instanceof HarnessError)) throw error;
  process.exitCode = error instanceof UsageError ? 64 : 3;
  console.error(`bench: ${error.message}\n  next: ${error.hint}`);
}
