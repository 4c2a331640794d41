import { posix } from 'node:path';
import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { type Random, seededRandom } from '../../core/async/random.ts';
import { duration } from '../../core/schema/duration.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { formatMs, seconds } from '../../core/text/duration.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import type { DataFile, DataFiles, FileContents } from '../../model/cluster/disk.ts';
import type { MachineWith } from '../../model/cluster/parts.ts';
import { type FaultSpec, fault } from '../../model/scenario/fault.ts';
import { shutDownWithProofs } from '../power/power-off.ts';

const DEFAULT_AGE_MS = seconds(3);
const MOST_FLIPS = 8;

const settingsSchema = z
  .strictObject({
    damage: z
      .enum(['flipped-bits', 'cut-off-end', 'older-copy'])
      .describe(
        `Up to ${MOST_FLIPS} bits of the file are flipped, its end is cut off, or an older copy replaces it.`,
      ),
    file: z
      .string()
      .regex(/^(\/|\*\*\/)/, "expected a path or a glob that begins with '/' or '**/'")
      .exactOptional()
      .describe(
        'A path or a glob in the data folders, as the service sees it. The seed picks one match. Default: any file that was written in the run.',
      ),
    ageMs: duration
      .exactOptional()
      .describe(
        'For older-copy: how long the machine runs on after the copy is taken. Default: 3s.',
      ),
  })
  .refine(({ damage, ageMs }) => ageMs === undefined || damage === 'older-copy', {
    path: ['ageMs'],
    error: 'only the damage older-copy has an age',
  });

type Settings = z.output<typeof settingsSchema>;

/** Shuts every machine of the target down, damages one of its data files, and starts it again after `offFor` ms. */
export const fileDamage = recipe({
  word: 'file-damage',
  options: settingsSchema.safeExtend({ offFor: duration.describe('How long the power is off.') }),
  make: ({ offFor, ...settings }): FaultSpec => ({
    kind: 'file-damage',
    settings,
    lastsMs: offFor,
  }),
});

/**
 * Silent corruption, as by a drive or by a wrong restore. The shutdown is clean, so that no lost
 * cache can be mistaken for an effect of the damage. Healing starts the machine, and leaves the
 * damage to the cluster.
 */
export const fileDamageFault = fault({
  kind: 'file-damage',
  builder: fileDamage,
  affects: 'machines',
  needs: ['network-rules', 'socket-destroy', 'disks', 'power'],
  needsData: true,
  settings: settingsSchema,
  inject: async (context, settings) => {
    const { machines, clock, random, service, signal } = context;
    const targets = machines.map((machine) => ({
      ...settings,
      machine,
      service,
      // The machines are damaged at the same time, so each needs a stream of its own.
      random: seededRandom(Math.floor(random.next() * 2 ** 31), machine.name),
    }));
    const isOlder = settings.damage === 'older-copy';
    const kept = await allAfterSettled(isOlder ? targets.map(keepCopies) : []);
    if (isOlder) await clock.sleep(settings.ageMs ?? DEFAULT_AGE_MS, signal);
    const active = await shutDownWithProofs(context);
    const proofs = await active.prove();
    const damaged = await allAfterSettled(targets.map((one, at) => damageFile(one, kept[at])));
    return { ...active, prove: async () => [...proofs, ...damaged] };
  },
  heal: async ({ machines }) => {
    await allAfterSettled(machines.map((machine) => machine.power.restore()));
  },
});

interface Damage extends Settings {
  readonly machine: MachineWith<'disk'>;
  /** If set, only the files of this service are damaged. */
  readonly service: string | undefined;
  readonly random: Random;
}

async function keepCopies(damage: Damage): Promise<readonly DataFile[]> {
  const { files } = damage.machine.disk.data;
  const found = matching(await files.list(), damage);
  await files.keep([...new Set(found.map(({ id }) => id))]);
  return found;
}

const matching = (all: readonly DataFile[], { file, service }: Damage): readonly DataFile[] =>
  all
    .filter((one) => one.service === (service ?? one.service))
    .filter(({ path, isWritten }) =>
      file === undefined
        ? isWritten && !path.startsWith('/var/log/')
        : path === file || posix.matchesGlob(path, file),
    );

/** What was done to a file, and how a read shows that. */
interface Change {
  readonly what: string;
  readonly isShown: (after: FileContents) => boolean;
  readonly offsets?: readonly number[];
}

/** Damages one file of a machine without power, and compares it before and after. */
async function damageFile(damage: Damage, kept: readonly DataFile[] = []): Promise<Proof> {
  const { machine, random } = damage;
  const { files } = machine.disk.data;
  const all = await files.list();
  const found = matching(all, damage);
  const left = found.filter(({ id, bytes, modifiedAt }) =>
    damage.damage === 'older-copy'
      ? kept.some((one) => one.id === id && (one.modifiedAt !== modifiedAt || one.bytes !== bytes))
      : bytes > 0,
  );
  while (left.length > 0) {
    const file = random.pick(left);
    const { id, path } = file;
    left.splice(left.indexOf(file), 1);
    const before = await files.read(id);
    const change = before && (await CHANGES[damage.damage]({ files, id, before, random }));
    if (before === undefined || change === undefined) continue;
    const after = await files.read(id, { offsets: change.offsets ?? [] });
    const holds = after !== undefined && after.sha256 !== before.sha256 && change.isShown(after);
    const services = all.flatMap((one) => (one.id === id ? `${machine.name}/${one.service}` : []));
    return {
      statement: `${path} on ${machine.name} ${change.what}`,
      observedFrom: 'its file system',
      observed: `it had ${describe(before)}, and ${after ? `has ${describe(after)}` : 'is gone'}`,
      holds,
      ...(holds && { damaged: { file: path, services: [...new Set(services)] } }),
    };
  }
  return {
    statement: `a data file of ${machine.name} is damaged`,
    observedFrom: 'its file system',
    holds: false,
    ...whyNoFile(damage, found, all),
  };
}

const describe = ({ bytes, sha256 }: FileContents): string =>
  `${bytes} bytes with SHA-256 ${sha256.slice(0, 16)}`;

function whyNoFile(
  { damage, file, ageMs = DEFAULT_AGE_MS }: Damage,
  found: readonly DataFile[],
  all: readonly DataFile[],
): Pick<Proof, 'observed' | 'remedy'> {
  const named = (some: readonly DataFile[]): string =>
    shortList([...new Set(some.map(({ path }) => path))]) || 'none';
  if (found.length === 0)
    return {
      observed: `no file ${file === undefined ? 'was written in this run' : `matches ${file}`}; its data files: ${named(all)}`,
      remedy:
        'Set `file` to a regular file in a data folder. If the service stores its data elsewhere, name that folder in `data` of its system.',
    };
  if (damage !== 'older-copy')
    return { observed: `${named(found)}: empty`, remedy: 'Set `file` to a file that has data.' };
  return {
    observed: `${named(found)}: no copy from ${formatMs(ageMs)} earlier differs from its file`,
    remedy:
      'Raise `ageMs`, or set `file` to a file that the service keeps changing under this load.',
  };
}

interface Chosen {
  readonly files: DataFiles;
  readonly id: string;
  readonly before: FileContents;
  readonly random: Random;
}

/** Many products preallocate their files, and never read the zeroes at the end. */
const offsetIn = ({ before: { usedBytes, bytes }, random }: Chosen): number =>
  Math.floor(random.next() * (usedBytes || bytes));

/** Each resolves to undefined if it would leave the file as it is. */
const CHANGES: Readonly<
  Record<Settings['damage'], (chosen: Chosen) => Promise<Change | undefined>>
> = {
  'flipped-bits': async (chosen) => {
    const { files, id, before, random } = chosen;
    const drawn = Array.from({ length: 1 + Math.floor(random.next() * MOST_FLIPS) }, () => ({
      offset: offsetIn(chosen),
      bit: Math.floor(random.next() * 8),
    }));
    const flips = [...new Map(drawn.map((one) => [one.offset, one])).values()].toSorted(
      (one, other) => one.offset - other.offset,
    );
    const offsets = flips.map(({ offset }) => offset);
    const { values: old = [] } = (await files.read(id, { offsets })) ?? {};
    await files.change(id, { flips });
    return {
      what: `has flipped bits: ${flips.map(({ offset, bit }) => `bit ${bit} of byte ${offset}`).join(', ')}`,
      offsets,
      isShown: ({ bytes, values }) =>
        bytes === before.bytes &&
        flips.every(({ bit }, at) => ((values[at] ?? 0) ^ (old[at] ?? 0)) === 1 << bit),
    };
  },
  'cut-off-end': async (chosen) => {
    const bytes = offsetIn(chosen);
    await chosen.files.change(chosen.id, { bytes });
    return { what: `is cut off after ${bytes} bytes`, isShown: (after) => after.bytes === bytes };
  },
  'older-copy': async ({ files, id, before }) => {
    const copy = await files.read(id, { kept: true });
    if (copy === undefined || copy.sha256 === before.sha256) return undefined;
    await files.change(id, { older: true });
    return {
      what: `is replaced by its older copy of ${describe(copy)}`,
      isShown: ({ sha256 }) => sha256 === copy.sha256,
    };
  },
};
