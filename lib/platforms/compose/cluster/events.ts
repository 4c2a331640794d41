import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type Docker from 'dockerode';
import { z } from 'zod';
import { labels } from '../../docker/api/labels.ts';

/** A container has started or exited. Docker also restarts containers itself, by their restart policy. */
export interface ContainerEvent {
  readonly action: 'start' | 'die';
  /** Unix time in seconds, with a fraction. */
  readonly at: number;
  readonly exitCode: number | undefined;
}

const eventSchema = z.object({
  Action: z.enum(['start', 'die']),
  timeNano: z.number(),
  Actor: z.object({ Attributes: z.object({ name: z.string(), exitCode: z.string().optional() }) }),
});

/** Reports the starts and exits of a run's containers, each with the container's name. */
export async function watchContainers(
  docker: Docker,
  run: string,
  onEvent: (container: string, event: ContainerEvent) => void,
): Promise<Disposable> {
  const filters = {
    type: ['container' as const],
    event: ['start', 'die'],
    label: [`${labels.run}=${run}`],
  };
  const stream = (await docker.getEvents({ filters })) as Readable;
  createInterface({ input: stream })
    .on('error', () => 'the monitor of Docker reports that it is gone')
    .on('line', (line) => {
      const { data } = eventSchema.safeParse(JSON.parse(line));
      if (data === undefined) return;
      const { name, exitCode } = data.Actor.Attributes;
      onEvent(name, {
        action: data.Action,
        at: data.timeNano / 1e9,
        exitCode: exitCode === undefined ? undefined : Number(exitCode),
      });
    });
  return { [Symbol.dispose]: () => stream.destroy() };
}
