import { type ZodType, z } from 'zod';
import type { Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { Finding } from '../../verdict/measure.ts';
import { type Probe, positionsOf, probesOf } from './probes.ts';

/** A probe with its operation, parsed according to the workload's data model. */
export interface ParsedOperation<Operation> {
  readonly probe: Probe;
  readonly operation: Operation;
}

/** A checker's evidence: operations by id, and other events by their position in the history. */
interface Evidence {
  readonly ids: readonly number[];
  readonly positions?: readonly number[];
  readonly note: string;
}

/** The result of a checker. */
export type CheckResult =
  | (Evidence & { readonly status: 'known'; readonly value: number })
  | (Evidence & { readonly status: 'censored'; readonly atLeast: number })
  | { readonly status: 'unknown'; readonly reason: string };

/**
 * Parses the operations of a workload according to its data model. Returns a message if an
 * operation does not fit. Skipping such an operation could make an incorrect history pass.
 */
export function parseOperations<Operation>(
  history: History,
  workload: WorkloadFacts,
  schema: ZodType<Operation, Operation>,
): Sequence<ParsedOperation<Operation>> | string {
  const probes = probesOf(history, workload);
  const compiled = z.compile(schema);
  const misfit = probes.find(
    ({ f, value, answer }) => !compiled.safeParse({ f, value, answer }).success,
  );
  // A schema only validates, so a probe that fits has the fields of its operation.
  if (misfit === undefined)
    return probes.map((probe) => ({ probe, operation: probe as Operation }));
  const { id, f, value, answer } = misfit;
  const text = `${f} ${JSON.stringify(value)}, result ${JSON.stringify(answer)}`;
  return `operation ${id} does not fit the data model ${workload.vocabulary}: ${text}`;
}

/** Describes the first successful operation that lacks its result, if there is one. */
export function findMissingResult(
  parsed: Sequence<ParsedOperation<{ readonly f: string; readonly answer?: unknown }>>,
): string | undefined {
  const silent = parsed.find(
    ({ probe, operation }) => probe.outcome === 'ok' && operation.answer === undefined,
  );
  return silent && `${silent.operation.f} ${silent.probe.id} succeeded, but has no recorded result`;
}

/**
 * One finding for each workload with the given data model. For data models that only one measure
 * checks.
 */
export function checkDataModel<Operation>(
  history: History,
  name: string,
  schema: ZodType<Operation, Operation>,
  check: (parsed: Sequence<ParsedOperation<Operation>>, workload: WorkloadFacts) => CheckResult,
): readonly Finding[] {
  return history.header.workloads
    .filter(({ vocabulary: dataModel }) => dataModel === name)
    .map((workload) => {
      const parsed = parseOperations(history, workload, schema);
      const checked: CheckResult =
        typeof parsed === 'string'
          ? { status: 'unknown', reason: parsed }
          : check(parsed, workload);
      return finding(workload, probesOf(history, workload), checked);
    });
}

function finding(workload: WorkloadFacts, probes: Sequence<Probe>, checked: CheckResult): Finding {
  const base = { subject: { workload: workload.name }, resolution: 0 };
  if (checked.status === 'unknown') return { ...base, ...checked, evidence: [], note: '' };
  const { ids, positions = [], ...rest } = checked;
  const settled = positionsOf([...new Set(ids)], probes);
  const evidence = [...settled, ...positions].sort((one, other) => one - other);
  return { ...base, ...rest, evidence };
}

/**
 * Converts an outcome for the checkers: an open operation may have happened, so it becomes `info`.
 */
export const outcomeOf = ({ outcome }: Probe): 'ok' | 'fail' | 'info' =>
  outcome === 'open' ? 'info' : outcome;
