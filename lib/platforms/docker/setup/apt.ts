import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { monotonicClock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { runProgram } from '../../../core/run-program.ts';

/** How long to wait for apt's locks. A host that has just booted often runs its daily upgrade. */
const LOCK_WITHIN_MS = 15 * 60_000;

/** The package index is updated once per process. */
let index: 'old' | 'new' = 'old';

/**
 * Updates the package index and installs Debian packages. Waits if another process holds apt's
 * locks.
 */
export async function aptInstall(
  packages: readonly string[],
  why: string,
  progress: Progress,
): Promise<void> {
  const report: Progress = (text) => progress(`${why}: ${text}`);
  const hint = `Install them by hand: apt-get install ${packages.join(' ')}`;
  try {
    if (index === 'old') {
      report('updating the package index');
      await runWhenUnlocked(['update'], report, hint);
      index = 'new';
    }
    report(`installing ${packages.join(' and ')}`);
    await runWhenUnlocked(['install', '-y', '--no-install-recommends', ...packages], report, hint);
  } catch (cause) {
    throw new HarnessError(
      'INSTALL',
      `apt-get could not install ${packages.join(', ')}: ${messageOf(cause)}`,
      { hint, cause },
    );
  }
}

/**
 * Retries while apt is locked. apt has three locks, and `DPkg::Lock::Timeout` waits for only one.
 */
async function runWhenUnlocked(
  args: readonly string[],
  report: Progress,
  hint: string,
): Promise<void> {
  let reported = '';
  const attempt = async (): Promise<PollResult<true>> => {
    const { failed, stderr, message } = await runProgram('apt-get', [...args], {
      env: { DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' },
      reject: false,
    });
    if (!failed) return { done: true };
    const held = /^E: Could not get lock (.*)$/m.exec(stderr)?.[1];
    if (held === undefined) throw new HarnessError('INSTALL', message ?? stderr, { hint });
    if (held !== reported) report(`waiting for ${held}`);
    reported = held;
    return { state: held };
  };
  await eventually('apt-get has finished', attempt, {
    clock: monotonicClock,
    withinMs: LOCK_WITHIN_MS,
    everyMs: 250,
    slowsToMs: 5_000,
  });
}

/** The Debian mirror to use if the host has none configured. */
const DEFAULT_MIRROR = 'http://deb.debian.org/debian';

/** A file of apt's sources, in one of its two formats. */
interface SourcesFile {
  readonly name: string;
  readonly text: string;
}

/** The Debian mirror that this host uses, which is known to be reachable from here. */
export function hostMirror(folder = '/etc/apt'): string {
  const parts = join(folder, 'sources.list.d');
  const names = [
    join(folder, 'sources.list'),
    ...(existsSync(parts)
      ? readdirSync(parts)
          .toSorted()
          .map((name) => join(parts, name))
      : []),
  ];
  const files = names
    .filter((name) => existsSync(name) && /\.(list|sources)$/.test(name))
    .map((name) => ({ name, text: readFileSync(name, 'utf8') }));
  return mirrorOf(files) ?? DEFAULT_MIRROR;
}

/** The first main Debian archive. Security updates and third-party repositories are ignored. */
export function mirrorOf(files: readonly SourcesFile[]): string | undefined {
  const archives = files.flatMap(({ name, text }) =>
    name.endsWith('.sources') ? deb822Archives(text) : oneLineArchives(text),
  );
  return archives.find((url) => /\/debian\/?$/.test(url))?.replace(/\/$/, '');
}

/** `deb [options] http://... suite component ...`: sources.list(5). */
function oneLineArchives(text: string): readonly string[] {
  return [...text.matchAll(/^\s*deb\s+(?:\[[^\]]*\]\s+)?(\S+)/gm)].flatMap(([, url]) => url ?? []);
}

/** Stanzas with `Types:` and `URIs:` fields: sources.list(5), DEB822-STYLE FORMAT. */
function deb822Archives(text: string): readonly string[] {
  const stanzas = text.split(/\n\s*\n/).map((stanza) => stanza.replaceAll(/^#.*\n?/gm, ''));
  return stanzas
    .filter((stanza) => /^Types:.*\bdeb\b/m.test(stanza) && !/^Enabled:\s*no/m.test(stanza))
    .flatMap((stanza) => stanza.match(/^URIs:\s*(.+)$/m)?.[1]?.split(/\s+/) ?? []);
}
