import { parse } from 'yaml';
import { z } from 'zod';
import { readText } from '../../../clusters/config-files/read.ts';
import { HarnessError, messageOf, UsageError } from '../../../core/errors/errors.ts';
import { runProgram } from '../../../core/run-program.ts';

export interface KubectlOptions {
  readonly input?: string;
  readonly inputFile?: string;
  /** Gets the output, which may then be binary. */
  readonly outputFile?: string;
  readonly timeoutMs?: number;
}

/** Runs kubectl with the user's kubeconfig, context and namespace, and returns its output. */
export async function kubectl(
  args: readonly string[],
  { outputFile, timeoutMs = 60_000, ...input }: KubectlOptions = {},
): Promise<string> {
  const result = await runProgram('kubectl', args, {
    ...input,
    reject: false,
    timeout: timeoutMs,
    ...(outputFile !== undefined && { stdout: { file: outputFile }, buffer: { stdout: false } }),
  });
  if (!result.failed) return String(result.stdout ?? '');
  if (result.code === 'ENOENT') {
    throw new HarnessError(
      'NO_KUBECTL',
      '--on kubernetes: expected kubectl on this host, found none',
      {
        hint: 'Install kubectl, and select the cluster and the namespace in its current context.',
      },
    );
  }
  const why = result.timedOut
    ? `no answer within ${timeoutMs / 1_000} s`
    : String(result.stderr).trim().split('\n').at(-1);
  throw new HarnessError('KUBERNETES', `kubectl ${args[0]}: ${why}`, {
    hint: 'Check `kubectl config current-context`. docs/guides/shards.md lists the permissions that are needed.',
  });
}

/** Applies a file with parts of a pod's `spec` to a Job, as a strategic merge patch. */
export async function withPodSpec(manifest: object, path: string): Promise<object> {
  try {
    const spec = z.record(z.string(), z.unknown()).parse(parse(readText(path)));
    if ('spec' in spec || 'kind' in spec)
      throw new RangeError('found a whole object, not the keys below its `spec`');
    const patch = JSON.stringify({ spec: { template: { spec } } });
    const args = ['patch', '--local', '--filename=-', `--patch=${patch}`, '--output=json'];
    return JSON.parse(await kubectl(args, { input: JSON.stringify(manifest) }));
  } catch (cause) {
    if (cause instanceof HarnessError && cause.code !== 'KUBERNETES') throw cause;
    const why = cause instanceof z.ZodError ? 'found no mapping' : messageOf(cause).split('\n')[0];
    throw new UsageError(`${path}: expected YAML with keys of a pod’s spec, ${why}`, {
      hint: 'For example `nodeSelector: { pool: chaos }`. docs/guides/shards.md has a longer one.',
      cause,
    });
  }
}

const condition = z.object({
  type: z.string(),
  status: z.string(),
  message: z.string().optional(),
});
const reason = z.object({
  reason: z.string().optional(),
  message: z.string().optional(),
  exitCode: z.int().optional(),
});

const podSchema = z.object({
  metadata: z.object({
    name: z.string(),
    deletionTimestamp: z.string().optional(),
    annotations: z.object({ 'batch.kubernetes.io/job-completion-index': z.coerce.number() }),
  }),
  status: z.object({
    phase: z.string(),
    conditions: z.array(condition).default([]),
    containerStatuses: z
      .array(
        z.object({
          state: z.object({ waiting: reason.optional(), terminated: reason.optional() }),
        }),
      )
      .default([]),
  }),
});

export interface Pod {
  readonly name: string;
  /** Its completion index, from 0. */
  readonly index: number;
  readonly state: 'pending' | 'running' | 'finished' | 'ended';
  /** Why it is pending, or why it has ended. */
  readonly why: string;
}

export async function podsOf(job: string): Promise<readonly Pod[]> {
  const listed = await kubectl([
    'get',
    'pods',
    `--selector=batch.kubernetes.io/job-name=${job}`,
    '--output=json',
  ]);
  return z
    .object({ items: z.array(podSchema) })
    .parse(JSON.parse(listed))
    .items.map(podOf);
}

function podOf({ metadata, status }: z.infer<typeof podSchema>): Pod {
  const { waiting, terminated } = status.containerStatuses[0]?.state ?? {};
  const conditionOf = (type: string) => status.conditions.find((one) => one.type === type);
  const own = waiting ?? terminated;
  const active = conditionOf('Ready')?.status === 'True' ? 'finished' : 'running';
  const isOver =
    metadata.deletionTimestamp !== undefined || ['Succeeded', 'Failed'].includes(status.phase);
  return {
    name: metadata.name,
    index: metadata.annotations['batch.kubernetes.io/job-completion-index'],
    state: isOver ? 'ended' : status.phase === 'Running' ? active : 'pending',
    why: [
      own?.reason ?? conditionOf('PodScheduled')?.message,
      own?.message?.trim().split('\n').at(-1),
    ]
      .filter(Boolean)
      .join(': '),
  };
}

const jobSchema = z.object({
  metadata: z.object({
    name: z.string(),
    annotations: z.record(z.string(), z.string()).default({}),
  }),
  status: z.object({ conditions: z.array(condition).default([]) }),
});

export interface KubernetesJob {
  readonly name: string;
  readonly annotations: Readonly<Record<string, string>>;
  readonly isOver: boolean;
}

export async function jobsWith(selector: string): Promise<readonly KubernetesJob[]> {
  const listed = await kubectl(['get', 'jobs', selector, '--output=json']);
  return z
    .object({ items: z.array(jobSchema) })
    .parse(JSON.parse(listed))
    .items.map(({ metadata, status }) => ({
      ...metadata,
      isOver: status.conditions.some(
        (one) => ['Complete', 'Failed'].includes(one.type) && one.status === 'True',
      ),
    }));
}
