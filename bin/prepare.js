// Brings node_modules in line with package-lock.json. It runs before anything is installed, and must
// also load in a Node that is too old, to say so. So it is plain JavaScript without dependencies.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const stampFile = join(root, 'node_modules', '.blackstart-lock');
const claimFolder = join(root, '.node_modules.installing');
/** The process ids of the command that installs, and of its npm, which may outlive it. */
const ownersFile = join(claimFolder, 'pid');
const OLDEST_NODE = 26;
const ABANDONED_MS = 10 * 60_000;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

/** Ends the process if Node is too old. Installs the dependencies if they do not match the lock file. */
export async function prepare() {
  if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
    fail(
      `expected Node ${OLDEST_NODE} or later, found ${process.versions.node}`,
      'Install a current Node from https://nodejs.org.',
    );
  }
  const lockFile = join(root, 'package-lock.json');
  if (!existsSync(lockFile)) return; // installed as a package: npm has done it
  const wanted = createHash('sha256').update(readFileSync(lockFile)).digest('hex');
  if (isInstalled(wanted)) return;
  await claim(wanted, async () => {
    if (isInstalled(wanted)) return;
    rmSync(stampFile, { force: true });
    await install();
    writeFileSync(stampFile, wanted);
  });
}

/** Checks a stamp file, because the same check with npm takes almost a second. */
function isInstalled(wanted) {
  return existsSync(stampFile) && readFileSync(stampFile, 'utf8') === wanted;
}

async function install() {
  console.error('blackstart: installing dependencies from package-lock.json ...');
  const { error, output, signal } = await runNpm();
  if (signal !== undefined) {
    release();
    console.error(`\nblackstart: interrupted by ${signal}`);
    process.exit(128 + constants.signals[signal]);
  }
  if (error) {
    const why = error.syscall ? `npm does not start: ${error.message}` : output;
    fail(
      `npm ci failed:\n${why}`,
      'Run `npm ci` in this folder to see more. After a network error, check that the npm registry is reachable.',
    );
  }
}

/** Passes a signal on to npm, and waits until npm has ended. */
function runNpm() {
  const quiet = ['--no-audit', '--no-fund', '--loglevel=error'];
  const options = { cwd: root, shell: process.platform === 'win32' };
  return new Promise((resolve) => {
    let signal;
    const forward = (received) => {
      signal = received;
      npm.kill(signal);
    };
    for (const one of SIGNALS) process.once(one, forward);
    const npm = execFile('npm', ['ci', ...quiet], options, (error, stdout, stderr) => {
      for (const one of SIGNALS) process.off(one, forward);
      resolve({ error, output: `${stdout}${stderr}`.trim(), signal });
    });
    npm.stdin.end();
    if (npm.pid !== undefined) writeFileSync(ownersFile, ` ${npm.pid}`, { flag: 'a' });
  });
}

/** Runs `work` under a lock, so that two commands do not install into the same folder at once. */
async function claim(wanted, work) {
  for (let polls = 0; !tryClaim(); polls += 1) {
    if (isInstalled(wanted)) return;
    if (polls === 1) console.error('blackstart: waiting until an earlier `npm ci` ends ...');
    if (Date.now() - claimedAt() > ABANDONED_MS) release();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  }
  try {
    await work();
  } finally {
    release();
  }
}

function tryClaim() {
  try {
    mkdirSync(claimFolder);
    writeFileSync(ownersFile, String(process.pid));
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') {
      fail(`can't write to ${root}: ${error.message}`, 'Use a folder that you may write to.');
    }
    return releaseIfDead();
  }
}

/** Removes the lock if its owners have died. Always returns false, so the caller tries again. */
function releaseIfDead() {
  try {
    if (readFileSync(ownersFile, 'utf8').split(' ').every(isDead)) release();
  } catch {
    // The lock is being taken or released.
  }
  return false;
}

function isDead(pid) {
  try {
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return error.code === 'ESRCH';
  }
}

function release() {
  rmSync(claimFolder, { recursive: true, force: true });
}

function claimedAt() {
  return statSync(claimFolder, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
}

function fail(message, hint) {
  console.error(`blackstart: ${message}\n  next: ${hint}`);
  process.exit(3);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await prepare();
