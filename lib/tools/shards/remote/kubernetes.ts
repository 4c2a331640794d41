import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { monotonicClock } from '../../../core/async/clock.ts';
import { mapConcurrently } from '../../../core/async/map-concurrently.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { runProgram } from '../../../core/run-program.ts';
import { ownerState } from '../../../platforms/docker/api/owner.ts';
import { jobsWith, type KubectlOptions, kubectl, type Pod, podsOf } from './kubectl.ts';
import { CONTAINER, LABEL, OWNER } from './manifest.ts';
import { exitCodeOf, hasVerdict, type RemoteJob, type RemoteOptions, SENT } from './remote-job.ts';

export interface KubernetesOptions extends RemoteOptions {
  readonly name: string;
  readonly manifest: object;
}

const POLL_MS = 2_000;
const TRANSFERS_AT_ONCE = 16;
const TRANSFERRED_WITHIN_MS = 10 * 60_000;

/** How long a Job may make no progress, by cause. An autoscaler may need minutes for a new node. */
const STUCK_AFTER_MS = { refused: 30_000, pending: 15 * 60_000, unreachable: 5 * 60_000 } as const;

/** Submits a Job for the pending shards, serves its pods until each shard is back, and deletes it. */
export async function runOnKubernetes(job: RemoteJob, options: KubernetesOptions): Promise<void> {
  const { name, manifest, progress } = options;
  progress('submitting the Job');
  const jobs = await jobsWith(`--selector=${LABEL}=blackstart`);
  for (const old of jobs.filter(
    ({ annotations }) => ownerState(annotations[OWNER] ?? '') === 'dead',
  ))
    await deleteJob(old.name);
  try {
    await kubectl(['create', '--filename=-'], { input: JSON.stringify(manifest) });
    await serve(job, options);
  } finally {
    progress(`deleting the Job ${name} and its pods`);
    await deleteJob(name);
  }
}

const deleteJob = (name: string): Promise<string> =>
  kubectl(['delete', 'job', name, '--cascade=foreground', '--ignore-not-found'], {
    timeoutMs: 5 * 60_000,
  });

async function serve(
  job: RemoteJob,
  { name, progress, warn, signal }: KubernetesOptions,
): Promise<void> {
  const served = new Map<string, 'sent' | 'fetched' | 'lost'>();
  const done = new Set<number>();
  const shardOf = (pod: Pod): number => job.pending[pod.index] ?? 0;
  const transfer = async (pod: Pod): Promise<void> => {
    if (signal.aborted) return;
    const index = shardOf(pod);
    if (pod.state === 'running') await send(job, index, pod);
    else await fetchResults(job, index, pod);
    served.set(pod.name, pod.state === 'running' ? 'sent' : 'fetched');
    if (hasVerdict(job, index)) done.add(index);
  };
  const round = async (): Promise<readonly Pod[]> => {
    const pods = await podsOf(name);
    for (const pod of pods.filter(
      (one) => one.state === 'ended' && ['sent', undefined].includes(served.get(one.name)),
    )) {
      served.set(pod.name, 'lost');
      warn(
        `shard ${shardOf(pod)}: the pod ${pod.name} ended without results${pod.why && ` (${pod.why})`}`,
      );
    }
    const due = pods.filter(
      ({ name: pod, state }) =>
        (state === 'running' && !served.has(pod)) ||
        (state === 'finished' && served.get(pod) === 'sent'),
    );
    const failures = (
      await mapConcurrently(TRANSFERS_AT_ONCE, due, (pod) =>
        transfer(pod).then(
          () => [],
          (error: unknown) => [error],
        ),
      )
    ).flat();
    // A pod on a node that has died looks alive for minutes. That must not end the work of the others.
    if (failures.length > 0 && ![...served.values()].some((state) => state !== 'lost'))
      throw failures[0];
    return pods;
  };
  let [movedAt, answeredAt] = [monotonicClock.now(), monotonicClock.now()];
  while (done.size < job.pending.length) {
    await monotonicClock.sleep(POLL_MS, signal);
    const pods = await round().catch((error: unknown) => {
      const limitMs = served.size === 0 ? STUCK_AFTER_MS.refused : STUCK_AFTER_MS.unreachable;
      if (monotonicClock.now() - answeredAt > limitMs) throw error;
      progress(messageOf(error));
    });
    if (pods === undefined) continue;
    answeredAt = monotonicClock.now();
    if (job.pending.some((index) => exitCodeOf(job, index) === 64)) return;
    const running = pods.filter(({ state }) => state === 'running' || state === 'finished').length;
    const pending = pods.filter(({ state }) => state === 'pending');
    progress(
      `${done.size} of ${job.pending.length} shards are back; ${running} pods run, ${pending.length} are pending`,
      pending[0]?.why,
    );
    if (running > 0) movedAt = answeredAt;
    else if (
      (await jobsWith(`--field-selector=metadata.name=${name}`)).every(({ isOver }) => isOver)
    )
      return;
    else await assertNotStuck(name, pods, answeredAt - movedAt);
  }
}

async function assertNotStuck(name: string, pods: readonly Pod[], sinceMs: number): Promise<void> {
  const pending = pods.filter(({ state }) => state === 'pending');
  const lacksImage =
    pending.length > 0 &&
    pending.every(({ why }) => /^(ErrImage|ImagePullBackOff|InvalidImageName)/.test(why));
  if (sinceMs < STUCK_AFTER_MS[pods.length === 0 || lacksImage ? 'refused' : 'pending']) return;
  const events = [
    'get',
    'events',
    `--field-selector=involvedObject.name=${name}`,
    '--output=jsonpath={.items[-1:].message}',
  ];
  const why = pending[0]?.why ?? (await kubectl(events).catch(messageOf));
  throw new HarnessError('KUBERNETES', `no pod of the Job ${name} starts: ${why}`, {
    hint: lacksImage
      ? 'Push the image of `blackstart prepare --runner` to a registry that the nodes can pull from.'
      : 'The pods are privileged, and request 2 CPUs and 4 GiB. docs/guides/shards.md says how to allow or change that.',
  });
}

const inPod = (pod: Pod, script: string, options: KubectlOptions = {}): Promise<string> =>
  kubectl(
    [
      'exec',
      ...(options.inputFile === undefined ? [] : ['--stdin']),
      pod.name,
      `--container=${CONTAINER}`,
      '--',
      'sh',
      '-c',
      `cd /work && ${script}`,
    ],
    {
      ...options,
      timeoutMs: TRANSFERRED_WITHIN_MS,
    },
  );

async function send({ folder, outbox }: RemoteJob, index: number, pod: Pod): Promise<void> {
  using archive = archiveOf(outbox, pod);
  await runProgram('tar', [
    '-czf',
    archive.path,
    '-C',
    outbox,
    ...SENT,
    '-C',
    folder,
    `shards/${index}`,
  ]);
  await inPod(
    pod,
    `{ test -e shard || { tar -xzf - && echo ${index} > next && mv next shard; }; }`,
    { inputFile: archive.path },
  );
}

async function fetchResults({ folder, outbox }: RemoteJob, index: number, pod: Pod): Promise<void> {
  using archive = archiveOf(outbox, pod);
  await inPod(pod, `tar -czf - -C shards/${index} .`, { outputFile: archive.path });
  await runProgram('tar', [
    '-xzf',
    archive.path,
    '--no-same-owner',
    '-C',
    join(folder, 'shards', `${index}`),
  ]);
  // The pod ends as soon as it sees the file, which may cut this command off.
  await inPod(pod, 'touch fetched').catch(() => undefined);
}

function archiveOf(folder: string, pod: Pod): Disposable & { readonly path: string } {
  const path = join(folder, `${pod.name}.tar.gz`);
  return { path, [Symbol.dispose]: () => rmSync(path, { force: true }) };
}
