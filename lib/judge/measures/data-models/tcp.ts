import { z } from 'zod';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { parseOperations } from '../history/parse-operations.ts';
import { type Count, defineChecks } from './checks.ts';

/**
 * The data model `tcp`: connect to a host and port, such as `web:80`. The operation's machine is
 * the one that accepted the connection.
 */
export const tcpSchema = z.object({
  f: z.literal('connect'),
  value: z.string(),
  answer: z.null().optional(),
});

interface Records {
  readonly attempts: number;
  /** The history positions of the connections that definitely failed. */
  readonly refused: readonly number[];
  readonly indeterminate: number;
}

/** The checks for connections. Connections store nothing, so there is no final read. */
export const tcp = defineChecks<Records>({
  dataModel: 'tcp',
  open,
  answers: { failed: failedOf },
});

function open(history: History, workload: WorkloadFacts): Records | string {
  const parsed = parseOperations(history, workload, tcpSchema);
  if (typeof parsed === 'string') return parsed;
  const refused = parsed.filter(({ probe }) => probe.outcome === 'fail');
  const good = parsed.filter(({ probe }) => probe.outcome === 'ok');
  return {
    attempts: parsed.length,
    refused: Array.from(refused, ({ probe }) => probe.settled),
    indeterminate: parsed.length - refused.length - good.length,
  };
}

function failedOf({ attempts, refused, indeterminate }: Records): Count {
  return {
    value: refused.length,
    evidence: refused,
    note: [
      `of ${attempts} connections`,
      ...(indeterminate > 0 ? [`unknown outcome: ${indeterminate}`] : []),
    ].join('; '),
    missing: attempts === 0 ? 'the workload attempted no connections' : undefined,
  };
}
