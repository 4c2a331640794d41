import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { smallDisk } from '../../core/testing/small-disk.ts';
import { kill } from '../../faults/process/kill.ts';
import { literalMachine, literalProject } from '../../model/testing/literal-project.ts';
import { deadJournals, openJournal, removeDeadJournals } from './journal-file.ts';

const entry = { id: 'run_0', fault: kill({ downFor: 1 }), machines: ['a'], services: ['a/s'] };

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('a journal is deleted when all its faults were healed', async () => {
  {
    await using journal = await openJournal(folder, 'cured');
    await journal.begin(entry);
    expect(readdirSync(folder)).toEqual(['cured.jsonl']);
    await journal.finish(entry.id);
  }
  expect(readdirSync(folder)).toEqual([]);
});

test('a fault that could not be healed stays in the journal', async () => {
  {
    await using journal = await openJournal(folder, 'broken');
    await journal.begin(entry);
  }
  expect(readdirSync(folder)).toEqual(['broken.jsonl']);
});

test('journals of dead processes are removed, and those of running processes are kept', async () => {
  await using journal = await openJournal(folder, 'alive');
  writeFileSync(join(folder, 'cut-off.jsonl'), '{"run":"cut-o');
  removeDeadJournals(folder);
  expect(readdirSync(folder)).toEqual(['alive.jsonl']);
  await journal.begin(entry);
  await journal.finish(entry.id);
});

test('the journal of a dead attached run is kept, with all faults that it had not healed', async () => {
  const project = literalProject(literalMachine('web'), literalMachine('db'));
  const lasting = { platform: 'attached', record: project };
  const written = join(folder, 'attached.jsonl');
  let lines = '';
  {
    await using journal = await openJournal(folder, 'attached', lasting);
    await journal.begin(entry);
    await journal.begin({ ...entry, id: 'run_1' });
    await journal.finish(entry.id);
    lines = readFileSync(written, 'utf8');
    expect(deadJournals(folder)).toEqual([]);
    await journal.finish('run_1');
  }
  const [first = '', second] = lines.split('\n');
  expect(second).toBe(JSON.stringify({ attached: project }));
  // As if its process had died in the middle of a line.
  const dead = first.replace(/"owner":"[^"]*"/, `"owner":"${hostname()}/-/1/1"`);
  writeFileSync(written, `${lines.replace(first, dead)}{"finish":"run`);
  removeDeadJournals(folder);
  expect(deadJournals(folder)).toEqual([
    { path: written, lasting, inForce: [{ ...entry, id: 'run_1' }] },
  ]);
});

test('on a full disk, a fault is refused, and the heal of an earlier one succeeds', async (context) => {
  const disk = smallDisk(context);
  {
    await using journal = await openJournal(disk.path, 'full');
    await journal.begin(entry);
    disk.fill();
    await expect(journal.begin({ ...entry, id: 'x'.repeat(100_000) })).rejects.toMatchObject({
      message: `cannot write full.jsonl in ${disk.path}: the disk is full (ENOSPC)`,
      hint: expect.stringContaining('XDG_STATE_HOME'),
    });
    await journal.finish(entry.id);
  }
  disk.fill();
  await expect(openJournal(disk.path, 'next')).rejects.toThrow('the disk is full');
  expect(readdirSync(disk.path)).toEqual(['filler']);
});
