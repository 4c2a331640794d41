import { z } from 'zod';
import { groupedBy, type Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { checkRequests, type Request, type RequestsResult } from '../../checkers/requests.ts';
import { type ParsedOperation, parseOperations } from '../history/parse-operations.ts';
import { type Probe, positionsOf } from '../history/probes.ts';
import { type Count, defineChecks } from './checks.ts';

/**
 * The responding backend, its status, and the backends that are allowed to respond. Null if none
 * responded.
 */
const answerSchema = z.object({
  backend: z.string().nullable(),
  status: z.int().nullable(),
  expected: z.array(z.string()).optional(),
});

/**
 * The data model `requests`: `get` requests a path, or the system's default if the value is null.
 */
export const requestsSchema = z.object({
  f: z.literal('get'),
  value: z.string().nullable(),
  answer: answerSchema.optional(),
});

interface Records {
  readonly requests: Sequence<Request>;
  readonly result: RequestsResult;
  /** The machines of the system, if the history names them. */
  readonly backends: readonly string[] | undefined;
  readonly probes: Sequence<Probe>;
}

/** The checks for requests. Requests store nothing, so there is no final read. */
export const requests = defineChecks<Records>({
  dataModel: 'requests',
  open,
  answers: { failed: failedOf, misrouted: misroutedOf },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const parsed = parseOperations(history, workload, requestsSchema);
  if (typeof parsed === 'string') return parsed;
  const all = parsed.map(requestOf);
  return {
    requests: all,
    backends: workload.machines,
    result: checkRequests({ requests: all }),
    probes: parsed.map(({ probe }) => probe),
  };
}

function requestOf({ probe, operation }: ParsedOperation<z.infer<typeof requestsSchema>>): Request {
  const { id, clientIndex, due, settledAt, outcome } = probe;
  const { backend = null, status = null, expected } = operation.answer ?? {};
  return {
    id,
    clientIndex,
    due,
    settledAt,
    outcome,
    backend: backend ?? undefined,
    status: status ?? undefined,
    expectedBackends: expected,
  };
}

function failedOf({ requests: all, result, probes }: Records): Count {
  const failed = all.filter(({ outcome }) => outcome === 'fail');
  const statuses = groupedBy(failed, ({ status }) => status);
  const parts = [...statuses]
    .toSorted(([one = 0], [other = 0]) => one - other)
    .map(([status, { length }]) => `${status ?? 'without a status'}: ${length}`);
  return {
    value: failed.length,
    evidence: Array.from(
      probes.filter(({ outcome }) => outcome === 'fail'),
      ({ settled }) => settled,
    ),
    note: [
      `of ${all.length} requests`,
      ...parts,
      ...(result.indeterminate.count > 0 ? [`unknown outcome: ${result.indeterminate.count}`] : []),
    ].join('; '),
    missing: all.length === 0 ? 'the workload sent no requests' : undefined,
  };
}

function misroutedOf({ requests: all, backends, result, probes }: Records): Count {
  const { count, examples } = result.misrouted;
  const judged = all.filter(
    (one) => one.backend !== undefined && one.expectedBackends !== undefined,
  );
  return {
    value: count,
    evidence: positionsOf(
      examples.map(({ id }) => id),
      probes,
    ),
    note: [
      ...examples
        .slice(0, 3)
        .map(
          ({ id, backend, expectedBackends }) =>
            `#${id} served by ${backend}, expected ${expectedBackends.join(' or ') || 'no backend'}`,
        ),
      `responses from ${result.byBackend.map((one) => `${one.backend}: ${one.count}`).join(', ')}`,
    ].join('; '),
    missing:
      judged.length === 0
        ? 'no response records both its backend and the allowed backends'
        : undefined,
    notApplicable: judged.every(
      ({ expectedBackends }) =>
        backends?.every((name) => expectedBackends?.includes(name)) === true,
    )
      ? 'every backend is allowed to serve every request'
      : undefined,
  };
}
