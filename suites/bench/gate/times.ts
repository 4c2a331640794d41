import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { setUpCompose } from '../../../lib/cli/testing/compose-examples.ts';
import { UsageError } from '../../../lib/core/errors/errors.ts';
import { sum } from '../../../lib/core/lists.ts';
import { fixtureFolder } from '../../../lib/core/package-folder.ts';
import { runProgram } from '../../../lib/core/run-program.ts';
import { newRunId } from '../../../lib/run/run-id.ts';
import { floorOf } from './floor.ts';
import { gateProfile, PARTS } from './profile.ts';
import { PROGRAM, type ProjectChange, projectChanges, writeVersions } from './project-changes.ts';
import { readGate } from './stored-gate.ts';

/** The minutes within which a change should get its verdict, by its name. */
const targetsSchema = z.record(z.string(), z.number().nullable());

const RESULTS = 'mutations.jsonl';

/**
 * Runs real gates as a user would, one after another, and prints what each spent its time on.
 *
 * @param chosen prefixes of names in fixtures/gate-bench.json, or folders of finished gates; empty selects all names
 */
export async function gateTimes(
  chosen: readonly string[],
  note: (what: string) => void,
): Promise<string> {
  const targets = targetsSchema.parse(
    JSON.parse(readFileSync(fixtureFolder('gate-bench.json'), 'utf8')),
  );
  const all = Object.keys(targets);
  const folders = chosen.filter((one) => existsSync(join(one, 'gate.json')));
  const prefixes = chosen.filter((one) => !folders.includes(one));
  const names = new Set(chosen.length === 0 ? all : prefixes.flatMap((one) => matching(one, all)));
  for (const folder of folders) console.log(`${folder}\n${await describeGate(folder)}`);
  if ([...names].some((name) => name.startsWith('compose-'))) await setUpCompose();
  // A new folder has no results and no samples of a baseline to reuse.
  const top = join('reports', `bench-${newRunId(new Date())}`);
  for (const name of names) {
    note(join(top, name));
    console.log(await measure(name, targets[name] ?? null, top));
  }
  return names.size === 0 ? '' : `results: ${top}`;
}

function matching(prefix: string, names: readonly string[]): readonly string[] {
  const found = names.filter((name) => name.startsWith(prefix));
  if (found.length > 0) return found;
  throw new UsageError(`expected a change or the folder of a finished gate, found '${prefix}'`, {
    hint: `Available: ${names.join(', ')}.`,
  });
}

async function measure(name: string, minutes: number | null, top: string): Promise<string> {
  const reports = join(top, name);
  const change = projectChanges(basename(top))[name];
  const options = change
    ? await prepareProject(change, reports)
    : ['--mutations', '--only', name, '--results', join(top, RESULTS)];
  const from = Date.now();
  const { exitCode, stderr, durationMs } = await runProgram(
    process.execPath,
    [PROGRAM, 'gate', ...options, '--reports', reports],
    { reject: false },
  );
  const [json] = globSync(join(reports, 'gate-*', 'gate.json'));
  if (json === undefined) return `✕ ${name}\n${stderr}`;
  const isMet =
    exitCode === (change?.exitCode ?? 0) && (minutes === null || durationMs <= minutes * 60_000);
  const target = minutes === null ? 'no target' : `target ${minutes} min`;
  const details = await describeGate(join(json, '..'), { from, to: from + durationMs });
  return `${isMet ? '✓' : '✕'} ${name}: ${inSeconds(durationMs)} (${target}), exit code ${exitCode}\n${details}`;
}

/** Resolves to the options of its gate. */
async function prepareProject(change: ProjectChange, reports: string): Promise<readonly string[]> {
  const { baseline, candidate } = await writeVersions(change, `${reports}-project`);
  const file = join(baseline, 'blackstart.yaml');
  if (change.before === 'prepare') await runProgram(process.execPath, [PROGRAM, 'prepare', file]);
  if (change.before === 'run')
    await runProgram(process.execPath, [PROGRAM, 'run', file, '--reports', reports]);
  return ['--baseline', baseline, '--candidate', candidate];
}

/** Without the times of its process, a gate counts from its own start to its verdict. */
async function describeGate(
  folder: string,
  ofProcess?: { readonly from: number; readonly to: number },
): Promise<string> {
  const stored = await readGate(folder);
  if (stored === undefined) return '  decided without a run';
  const { gate, histories } = stored;
  // The gate's duration leaves out the building of images, which follows its start.
  const to = Math.max(
    Date.parse(gate.startedAt) + gate.durationMs,
    ...histories.map(({ header, events }) => Date.parse(header.startedAt) + events.endMs),
  );
  const wall = ofProcess ?? { from: to - gate.durationMs, to };
  const wallMs = wall.to - wall.from;
  const profile = gateProfile(histories, wall);
  const floorMs = floorOf(gate);
  const floor =
    floorMs === 0
      ? 'no floor'
      : `floor ${inSeconds(floorMs)}, ratio ${(wallMs / floorMs).toFixed(1)}`;
  const samples = sum(gate.runs, (run) => run.samples);
  return [
    `  ${gate.verdict} in ${(wallMs / 60_000).toFixed(1)} min; ${floor}; ${histories.length} clusters, ${samples} samples`,
    `  ${PARTS.map((part) => `${part} ${inSeconds(profile[part])}`).join(', ')}`,
    `  ${gate.because}`,
  ].join('\n');
}

const inSeconds = (ms: number): string => `${Math.round(ms / 1_000)} s`;
