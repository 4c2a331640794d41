import { join } from 'node:path';
import { monotonicClock } from '../../lib/core/async/clock.ts';
import { silent } from '../../lib/core/async/progress.ts';
import { HarnessError, UsageError } from '../../lib/core/errors/errors.ts';
import { packageFolder } from '../../lib/core/package-folder.ts';
import { builtInPlatform } from '../../lib/platforms/built-in/platform.ts';
import { probeCapabilities } from '../../lib/platforms/docker/setup/capabilities.ts';
import { setUp } from '../../lib/platforms/docker/setup/set-up.ts';
import { runInMemory } from '../../lib/platforms/simulated/run-in-memory.ts';
import { products } from '../../lib/systems/index.ts';
import { LEDGER } from '../../lib/systems/ledger/topology.ts';
import { findChromium, NO_CHROMIUM } from './browser/chromium.ts';
import { reportPages } from './browser/report-pages.ts';
import { calibrate } from './calibration/calibrate.ts';
import { calibrationReport } from './calibration/report.ts';
import { METRONOME } from './calibration/servers.ts';
import { checkerTargets } from './checkers/targets.ts';
import { cpuReport } from './cpu/report.ts';
import { flushTime } from './disks/flush-time.ts';
import { FILLED_MIB, snapshotTimes } from './disks/snapshot-time.ts';
import { measureInjections } from './faults/measure.ts';
import { gateTimes } from './gate-times.ts';
import { liveCost } from './reports/live-view-speed.ts';
import { logCauses } from './reports/log-causes.ts';
import { logRanking } from './reports/log-ranking.ts';
import { reportSpeed } from './reports/report-speed.ts';
import { trendOfYear, trendSpeed } from './reports/trend-speed.ts';
import { distributionTimes } from './shards/distribution.ts';
import { mergeTime } from './shards/merge-time.ts';
import { clustersReady } from './startup/cluster-start.ts';
import { composeStarts } from './startup/compose-start.ts';
import {
  comparisonTable,
  faultTable,
  startTable,
  startTargets,
  targetLine,
  timingTable,
} from './tables.ts';
import { elapsed, timed } from './timing.ts';

const USAGE = `npm run bench                 timings on this host, compared with plain Docker baselines
npm run bench -- calibration  the error of reported recovery times
npm run bench -- compose      the start of a Compose project, compared with docker compose up --wait
npm run bench -- flush        the cost of the simulated drive cache
npm run bench -- logs         the ranking of 100 MB of log lines
npm run bench -- causes [reports]
                              how often that ranking finds the known cause of a stored run
npm run bench -- shards       the speed-up on eight SSH hosts, and the merge of 1,000 trials
npm run bench -- trend        the trend of a year with 1,000 runs each night (needs 5 GB)
npm run bench -- gate [change...]
                              the time that real gates need for a verdict (100 min for all)
npm run bench -- cpu [topology...] [setting=value...]
                              the CPU usage of formed clusters`;

const warm = () =>
  setUp({
    images: [...new Set(['machine', LEDGER, METRONOME, ...startedHere.map(({ image }) => image)])],
    folder: join(packageFolder, 'images'),
    env: process.env,
    progress: silent,
  });

const startedHere = products
  .flatMap(({ plainStart }) => plainStart?.topology().machines ?? [])
  .flatMap(({ services }) => services);

const startedAt = monotonicClock.now();
const note = (what: string) => {
  const seconds = Math.round((monotonicClock.now() - startedAt) / 1_000);
  console.error(`${String(seconds).padStart(3)} s  ${what}`);
};

const [part, ...chosen] = process.argv.slice(2);
if (process.argv.some((word) => ['--help', '-h'].includes(word))) {
  console.log(USAGE);
  process.exit();
}
if (part === 'cpu') {
  await cpuReport({ chosen, note }).then(console.log, printError);
  process.exit();
}
if (part === 'compose') {
  await composeStarts(note).then(console.log, printError);
  process.exit();
}
if (part === 'shards') {
  for (const measure of [mergeTime, distributionTimes])
    await measure(note).then(console.log, printError);
  process.exit();
}
if (part === 'logs') {
  console.log(await logRanking());
  process.exit();
}
if (part === 'causes') {
  console.log(await logCauses(chosen[0] ?? 'reports'));
  process.exit();
}
if (part === 'trend') {
  console.log(await trendOfYear());
  process.exit();
}
if (part === 'gate') {
  await gateTimes(chosen, note).then(console.log, printError);
  process.exit();
}
if (part !== undefined && !['calibration', 'flush'].includes(part)) {
  console.error(
    `bench: expected gate, compose, cpu, logs, causes, shards, trend, calibration, flush, or nothing for everything, found '${part}'`,
  );
  process.exit(64);
}

note('setting up; the measurements take a few minutes');
const ready = await warm();
const image = ready.images.get('machine') ?? '';
const { degrader, lacking } = await probeCapabilities(ready.docker, image);
const platform = builtInPlatform({ ...ready, keep: 'no', degrader });

if (part === 'calibration') console.log(calibrationReport(await calibrated()));
if (part === 'flush') {
  const { timings, claim } = await flushes();
  console.log(`${timingTable(timings)}\n${targetLine(claim)}`);
}
if (part !== undefined) process.exit(0);

note('set-up of a warm machine');
const setUpTime = await timed(10, () => elapsed(warm));
note('a whole run on the toy cluster');
const toyRun = await timed(10, () => elapsed(() => runInMemory()));
note('the live view of a control plane');
const live = liveCost(60);
const starts = await clustersReady({ platform, note, rounds: { ours: 7, plain: 3 } });
const cpus = await cpuReport({ chosen: [], note });
note('snapshot of a disk');
const snapshot = await snapshotTimes(ready);
const flush = await flushes();
const injections = await measureInjections({ ready, platform, lacking, note });
const calibration = await calibrated();
// Runs last: its garbage on the heap would delay the probes of other measurements.
const judging = await checkerTargets(note);
note('a store of 1,000 runs, and its trend page');
const trend = await trendSpeed(1_000);
note('the ranking of 100 MB of logs');
const ranking = await logRanking();
const page = await openedReport();
note('done');

function calibrated() {
  note('calibration with 100 scripted outages');
  return calibrate({ platform, seed: 1, trials: 100, servers: 4, backOffMs: 5, note });
}

async function flushes() {
  note('a flush, with and without a drive cache');
  const [cached, plain] = [await flushTime(ready, 'faulty'), await flushTime(ready, 'plain')];
  const foundMs = Math.max(0, cached.medianMs - plain.medianMs);
  return {
    timings: [
      { what: '4 KiB written and flushed, on a drive with a cache', timing: cached },
      { what: 'the same on a disk without one', timing: plain },
    ],
    claim: { what: 'Time that the drive cache adds to a flush (medians)', foundMs, atMostMs: 0.2 },
  };
}

/** Prints a usage error or a harness error with its hint. */
function printError(error: unknown): void {
  if (!(error instanceof HarnessError)) throw error;
  process.exitCode = error instanceof UsageError ? 64 : 3;
  console.error(`bench: ${error.message}\n  next: ${error.hint}`);
}

/** Times the report page of a long run in a browser. Returns no target if there is no browser. */
async function openedReport() {
  const chromium = findChromium(process.env);
  if (chromium === undefined) {
    note(`the report page is not opened: ${NO_CHROMIUM}`);
    return [];
  }
  note('the report page of 1,000,000 operations in 10 minutes');
  await using pages = await reportPages(chromium);
  const { opened, megabytes } = await reportSpeed(pages, { operations: 1_000_000, minutes: 10 });
  const what = `The page of 1,000,000 operations (${megabytes.toFixed(2)} MB of 3 allowed) is open (p95)`;
  return [{ what, foundMs: opened.p95Ms, atMostMs: 2_000 }];
}

const { rule, ruleSkew, powerSkew } = injections;
console.log(
  timingTable([
    { what: 'set-up of a warm machine', timing: setUpTime },
    { what: 'a whole run on the toy cluster', timing: toyRun },
    { what: 'the live view of a control plane, drawn once', timing: live },
    { what: 'a network rule, from command to effect', timing: rule },
    { what: 'a rule on three machines: first to last', timing: ruleSkew },
    { what: 'a power cut of three machines: first to last', timing: powerSkew },
    { what: `snapshot of a live disk, ${FILLED_MIB} MiB of 2 GiB in use`, timing: snapshot.ours },
    ...flush.timings,
  ]),
);
console.log('\nFrom provisioning to full redundancy, on disks that support power cuts:');
console.log(startTable(starts));
console.log(`\n${cpus}`);
console.log('\nFault latency from command to effect, and including the checks before the command:');
console.log(faultTable(injections.faults));
console.log(
  'partition takes effect on all machines at one scheduled time, shortly after its command.',
);
for (const remark of injections.remarks) console.log(remark);
console.log('\nCompared with plain Docker baselines (medians):');
console.log(
  comparisonTable([
    ...injections.comparisons,
    {
      effect: 'snapshot of a disk',
      ours: snapshot.ours,
      uncertaintyMs: 0,
      way: 'full copy with cp',
      plain: snapshot.plain,
    },
  ]),
);
const targets = [
  ...startTargets(starts),
  { what: 'A network rule takes effect (p95)', foundMs: rule.p95Ms, atMostMs: 5 },
  ...injections.faults
    .filter(({ kind }) => ['unplug', 'reset'].includes(kind))
    .map(({ kind, fromOrder: { p95Ms } }) => ({
      what: `The rule of ${kind} takes effect (p95)`,
      foundMs: p95Ms,
      atMostMs: 5,
    })),
  { what: 'A rule on three machines, first to last (p95)', foundMs: ruleSkew.p95Ms, atMostMs: 5 },
  { what: 'A power cut of three, first to last (p95)', foundMs: powerSkew.p95Ms, atMostMs: 5 },
  { what: 'A snapshot of a live disk (p95)', foundMs: snapshot.ours.p95Ms, atMostMs: 20 },
  flush.claim,
  { what: 'The live view, drawn once (p95)', foundMs: live.p95Ms, atMostMs: 1 },
  { what: 'The trend page of 1,000 stored runs', foundMs: trend.ms, atMostMs: 2_000 },
];
console.log('');
for (const target of [...targets, ...judging, ...page]) console.log(targetLine(target));
const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;
console.log(
  `1,000 runs: a store of ${megabytes(trend.storeBytes)}, a page of ${megabytes(trend.pageBytes)}`,
);
console.log(`\n${ranking}`);
console.log(`\n${calibrationReport(calibration)}\n`);
console.log(`Total time: ${Math.round((monotonicClock.now() - startedAt) / 1_000)} s.`);
process.exit(0);
