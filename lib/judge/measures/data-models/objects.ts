import { z } from 'zod';
import { formatMs } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { Json } from '../../../history/format/values.ts';
import {
  type Judged,
  judgeObjects,
  latestEffect,
  type ObjectRead,
  type ObjectWrite,
} from '../../checkers/objects.ts';
import {
  differing,
  type FinalRead,
  type FinalReads,
  finalReads,
  placeOf,
  whyNeverDiffering,
} from '../history/final-reads.ts';
import {
  findMissingResult,
  type ParsedOperation,
  parseOperations,
} from '../history/parse-operations.ts';
import type { Probe } from '../history/probes.ts';
import { type ChecksDefinition, type Count, defineChecks } from './checks.ts';
import { isInLastPass, lossAmong, whyNeverLost } from './loss.ts';

/** Each node must have the latest version of each object. */
const objectsChecks: ChecksDefinition<ObjectsRecords>['answers'] = {
  lost: lostOf,
  phantoms: phantomsOf,
  divergence: divergenceOf,
  staleReads: staleReadsOf,
  corrupt: corruptOf,
};

/** The checks for named objects. */
export const objects = defineChecks<ObjectsRecords>({
  dataModel: 'objects',
  open: (history, workload) => parseObjects(history, workload),
  answers: objectsChecks,
});

/**
 * An object's last acknowledged write counts as lost if no write explains a final read of that
 * object. An earlier one counts if a final read names it.
 */
function lostOf({ writes, judged, reads, missing }: ObjectsRecords): Count {
  const acknowledged = writes.filter(({ outcome }) => outcome === 'ok');
  const byName = Map.groupBy(acknowledged, ({ name }) => name);
  const last = [...byName.values()].map((all) =>
    all.reduce((one, other) => (other.invokedAt > one.invokedAt ? other : one)),
  );
  const names = new Map(last.map(({ probe, name }) => [probe, name]));
  const outdated = judged.filter((one) => one.read.isFinal && byName.has(one.name)).filter(isLost);
  const byVersion = new Map(acknowledged.map((one) => [`${one.name} ${one.version}`, one.probe]));
  const replacedIn = ({ elements }: (typeof reads)[number]): readonly Probe[] =>
    elements.flatMap(([name, , lost = []]) =>
      lost.flatMap((version) => byVersion.get(`${name} ${version}`) ?? []),
    );
  const replaced = new Set(reads.flatMap(replacedIn));
  const places = reads.map((read) => {
    const own = new Set(replacedIn(read));
    const lacking = new Set(
      outdated
        .filter(({ read: { seen } }) => !('read' in seen) && seen.evidence === read.evidence)
        .map(({ name }) => name),
    );
    return {
      name: placeOf(read),
      isLastCopy: isInLastPass(read, reads),
      evidence: [read.evidence],
      lacks: (write: Probe) => own.has(write) || lacking.has(names.get(write) ?? ''),
    };
  });
  const loss = lossAmong(
    replaced.size > 0 ? acknowledged.map(({ probe }) => probe) : [...names.keys()],
    places,
  );
  const gone = outdated.flatMap(({ name, held }) => {
    const all = byName.get(name) ?? [];
    return held === undefined
      ? last.filter((write) => write.name === name)
      : all.filter(({ invokedAt }) => invokedAt > latestEffect(held));
  });
  return {
    ...loss,
    gone: [...new Set([...gone.map(({ probe }) => probe), ...replaced])],
    note: [
      loss.note,
      ...kindsOf(outdated),
      ...(replaced.size > 0 ? [`lost and then overwritten: ${replaced.size}`] : []),
    ].join('; '),
    notApplicable: whyNeverLost(writes),
    missing: missing ?? (loss.value === 0 ? overwrittenLoss(judged) : undefined),
  };
}

/**
 * Explains why the final reads cannot rule out a loss, if a read missed an acknowledged write and
 * no later read returned it. That write may have been lost, or only late, before the next write
 * replaced it.
 */
function overwrittenLoss(judged: readonly Judged[]): string | undefined {
  const byWrite = Map.groupBy(judged, ({ held }) => held);
  const missed = judged.find(({ read, staleFor, deletedBy }) => {
    const write = staleFor ?? deletedBy;
    return write && !byWrite.get(write)?.some((one) => one.read.invokedAt > read.invokedAt);
  });
  return (
    missed &&
    `a read missed an acknowledged write of object ${missed.name}, which was then overwritten; raise \`names\` or \`blocks\` of the workload`
  );
}

function isLost({ held, staleFor, deletedBy }: Judged): boolean {
  return held === undefined || staleFor !== undefined || deletedBy !== undefined;
}

function kindsOf(lost: readonly Judged[]): readonly string[] {
  const objectsIn = (some: readonly Judged[]) => new Set(some.map(({ name }) => name)).size;
  const unexplained = lost.filter(({ held }) => held === undefined);
  const outdated = lost.filter(({ held }) => held !== undefined);
  const isAbsent = ({ read }: Judged) => read.checksum === undefined;
  const kinds = [
    ['missing', outdated.filter(isAbsent)],
    ['reverted or undeleted', outdated.filter((one) => !isAbsent(one))],
    ['with unexpected contents', unexplained],
  ] as const;
  return kinds
    .filter(([, some]) => some.length > 0)
    .map(([words, some]) => `objects ${words}: ${objectsIn(some)}`);
}

function phantomsOf(records: ObjectsRecords): Count {
  const written = namesOf(records);
  const found = records.judged.filter(
    ({ name, phantom, corrupt }) => phantom !== undefined || (corrupt && !written.has(name)),
  );
  return contentsFound(found, ({ name, read }) => `${name} ${read.checksum}`, records);
}

function corruptOf(records: ObjectsRecords): Count {
  const written = namesOf(records);
  const found = records.judged.filter(({ name, corrupt }) => corrupt && written.has(name));
  return contentsFound(found, ({ name }) => name, records);
}

function namesOf({ writes }: ObjectsRecords): ReadonlySet<string> {
  return new Set(writes.map(({ name }) => name));
}

/**
 * Counts contents that no read should have returned. Several reads of the same contents count once.
 */
function contentsFound(
  found: readonly Judged[],
  keyOf: (one: Judged) => string,
  records: ObjectsRecords,
): Count {
  const words = found.map(({ name, read, phantom }) => {
    const content = read.checksum === 'damaged' ? 'damaged' : `version ${read.checksum}`;
    return `object ${name}: ${content}${phantom === undefined ? '' : `, ${phantom.kind}`}`;
  });
  return {
    value: new Set(found.map(keyOf)).size,
    evidence: positionsOf(found, records),
    note: [...new Set(words)].slice(0, 5).join('; '),
    missing: records.missing,
  };
}

/** One read can have several anomalies, but is listed once. */
function positionsOf(found: readonly Judged[], { positions }: ObjectsRecords): readonly number[] {
  const all = found.flatMap(({ read: { seen } }) =>
    'read' in seen ? (positions.get(seen.read) ?? []) : seen.evidence,
  );
  return [...new Set(all)].sort((one, other) => one - other);
}

function divergenceOf({ reads, missing }: ObjectsRecords): Count {
  const present = reads.map((read) => ({
    ...read,
    elements: read.elements.filter(([, version]) => version !== null),
  }));
  const differences = differing(present, ([name, version]) => `${name} version ${version}`);
  const names = new Set(differences.map((words) => words.split(' ')[0]));
  return {
    value: names.size,
    evidence: names.size > 0 ? reads.map(({ evidence }) => evidence) : [],
    note: names.size > 0 ? `objects ${[...names].slice(0, 5).join(', ')}` : '',
    missing,
    notApplicable: whyNeverDiffering(reads),
  };
}

/** A version that a completed read has returned counts like an acknowledged write. */
function staleReadsOf(records: ObjectsRecords): Count {
  const during = records.judged.filter(({ read }) => !read.isFinal);
  const acknowledged = during.filter((one) => (one.staleFor ?? one.deletedBy) !== undefined);
  const inverted = during.filter((one) => one.invertedBy !== undefined);
  const stale = [...new Set([...acknowledged, ...inverted])];
  const worst = acknowledged
    .map(({ read, staleFor, deletedBy }) => {
      const since = Math.min(staleFor?.settledAt ?? Infinity, deletedBy?.settledAt ?? Infinity);
      return read.invokedAt - since;
    })
    .reduce((one, other) => Math.max(one, other), 0);
  const undone = during.filter(({ deletedBy }) => deletedBy !== undefined).length;
  return {
    value: stale.length,
    evidence: positionsOf(stale, records),
    note: [
      `of ${records.answered} reads`,
      ...(worst > 0 ? [`worst lag: ${formatMs(worst)}`] : []),
      ...(undone > 0 ? [`reads of deleted objects: ${undone}`] : []),
      ...(inverted.length > 0 ? [`reads older than an earlier read: ${inverted.length}`] : []),
    ].join('; '),
    missing: records.answered === 0 ? 'no object was read during the run' : undefined,
  };
}

/**
 * The checks for a block device. Each block is an object that is overwritten in place. A write that
 * was acknowledged without a flush counts as acknowledged: the client relied on it, so it is lost
 * if the cache is lost.
 */
export const block = defineChecks<ObjectsRecords>({
  dataModel: 'block',
  open: (history, workload) => parseObjects(history, workload, blockSchema),
  answers: objectsChecks,
});

/** The version number for content that matches no version. */
const DAMAGED = -1;

const name = z.int();
const version = z.int().nonnegative();
const found = z.int().min(DAMAGED);

const readSchema = z.object({
  f: z.literal('read'),
  value: z.tuple([name]),
  answer: found.nullable().optional(),
});

/**
 * The data model `objects`: write [name, version], delete [name], and read [name], which returns
 * the version or null.
 */
export const objectsSchema = z.discriminatedUnion('f', [
  z.object({ f: z.literal('write'), value: z.tuple([name, version]) }),
  z.object({ f: z.literal('delete'), value: z.tuple([name]) }),
  readSchema,
]);

/** The data model `block`: a block is a numbered object that cannot be deleted. */
export const blockSchema = z.discriminatedUnion('f', [
  z.object({ f: z.enum(['write', 'write-unflushed']), value: z.tuple([name, version]) }),
  readSchema,
]);

type Operation = z.infer<typeof objectsSchema> | z.infer<typeof blockSchema>;

const elementSchema = z.union([
  z.tuple([name, found]),
  z.tuple([name, found.nullable(), z.array(version)]),
]);

/** An object's name, the version that was read (null if it is deleted), and any versions that were lost before they were overwritten. */
type Element = z.infer<typeof elementSchema>;

interface ObjectsRecords extends FinalReads<Element> {
  /** Writes and deletions. */
  readonly writes: readonly (ObjectWrite & { readonly probe: Probe })[];
  /** How many reads got a response during the run. */
  readonly answered: number;
  /** Every read of a single object, including final reads. */
  readonly judged: readonly Judged[];
  /** The position in the history of each operation, by id. */
  readonly positions: ReadonlyMap<number, number>;
}

/** Parses the history of an `objects` or `block` workload. */
function parseObjects(
  history: History,
  workload: WorkloadFacts,
  schema: z.ZodType<Operation, Operation> = objectsSchema,
): ObjectsRecords | string {
  const parsed = parseOperations(history, workload, schema);
  if (typeof parsed === 'string') return parsed;
  const silent = findMissingResult(parsed.filter(({ operation: { f } }) => f === 'read'));
  if (silent !== undefined) return silent;
  const finals = finalReads(history, workload, isElement);
  const writes = Iterator.from(parsed).flatMap(writeIn).toArray();
  const reads = Iterator.from(parsed).flatMap(readIn).toArray();
  const names = new Set(writes.map((write) => write.name));
  const finalObjects = finals.reads.flatMap((read) => objectsIn(read, names));
  return {
    ...finals,
    writes,
    answered: reads.length,
    judged: judgeObjects({ writes, reads, finalReads: finalObjects }),
    positions: new Map(parsed.map(({ probe: { id, settled } }) => [id, settled])),
  };
}

const isElement = (element: Json): element is Element => elementSchema.safeParse(element).success;

function writeIn({
  probe,
  operation,
}: ParsedOperation<Operation>): readonly ObjectsRecords['writes'][number][] {
  if (operation.f === 'read') return [];
  const { id, invokedAt, settledAt, outcome } = probe;
  const [of, written] = operation.value;
  const content = { version: written ?? id, checksum: written?.toString() };
  return [{ id, name: `${of}`, ...content, invokedAt, settledAt, outcome, probe }];
}

function readIn({ probe, operation }: ParsedOperation<Operation>): readonly ObjectRead[] {
  if (operation.f !== 'read' || probe.outcome !== 'ok' || operation.answer === undefined) return [];
  const { id, invokedAt, settledAt } = probe;
  const [of] = operation.value;
  return [{ id, name: `${of}`, checksum: checksumOf(operation.answer), invokedAt, settledAt }];
}

/** The state of every object on one machine. Objects that the read does not list are absent. */
function objectsIn({ machine, pass, elements, evidence }: FinalRead<Element>, names: Set<string>) {
  const listed = elements.map(([of, held]) => ({ name: `${of}`, checksum: checksumOf(held) }));
  const there = new Set(listed.map((one) => one.name));
  const absent = [...names]
    .filter((one) => !there.has(one))
    .map((one) => ({ name: one, checksum: undefined }));
  return [...listed, ...absent].map((one) => ({ ...one, machine, pass, evidence }));
}

function checksumOf(held: number | null): string | undefined {
  return held === null ? undefined : held === DAMAGED ? 'damaged' : `${held}`;
}
