import { expect, onTestFinished, test } from 'vitest';
import { monotonicClock } from '../../core/async/clock.ts';
import { silent } from '../../core/async/progress.ts';
import { serviceOf } from '../../core/cluster/machine.ts';
import { partOf } from '../../core/cluster/parts.ts';
import { builtInPlatform } from '../../platforms/built-in/platform.ts';
import { helperRun } from '../../platforms/docker/api/labels.ts';
import { setUpFor } from '../../run/preflight/set-up-docker.ts';
import { rabbitmqQueue } from '../../systems/rabbitmq/clients/queue.ts';
import { RABBITMQ } from '../../systems/rabbitmq/constants.ts';
import { formRabbitmq } from '../../systems/rabbitmq/form.ts';
import { rabbitmq } from '../../systems/rabbitmq/topology.ts';
import { declareOn } from './connection.ts';
import { QUEUE } from './constants.ts';
import { browse, drain } from './read-all.ts';
import { openSession } from './session.ts';

const WITHIN_MS = 30_000;

test('a quorum queue’s backlog is read in full, and a publisher that began during an election is confirmed while the old leader is still down', async () => {
  const topology = rabbitmq({ queue: 'quorum' });
  const ready = await setUpFor([topology], { env: process.env, progress: silent });
  await using cluster = await builtInPlatform({ ...ready, keep: 'no' }).provision(topology, {
    run: helperRun('session').run,
    progress: silent,
    needs: new Set(),
    onLog: () => undefined,
  });
  const { machines } = cluster;
  await formRabbitmq(machines, { clock: monotonicClock, progress: silent });
  await rabbitmqQueue({ queue: 'quorum' }).prepare(machines, {});
  const [leader = expect.unreachable(), follower = expect.unreachable()] = machines;
  // More than a quorum queue gives to one consumer that acknowledges nothing.
  const backlog = 2_600;
  await declareOn(leader, (channel) => {
    for (let id = 0; id < backlog; id += 1) channel.sendToQueue(QUEUE, Buffer.from(`${id}`));
    return channel.waitForConfirms();
  });
  expect(await browse(follower)).toHaveLength(backlog);
  expect(await drain(follower)).toHaveLength(backlog);

  const session = await openSession(follower, WITHIN_MS);
  onTestFinished(session.destroy);
  const send = () => session.execute({ f: 'send', value: 1 });

  // The followers need seconds to notice a silent leader, so the first message is for that one.
  await partOf(leader, 'network').impose('off', { kind: 'silence' });
  const first = send();
  await serviceOf(leader, RABBITMQ).kill();
  expect(await first).toMatchObject({ type: 'info', error: { code: 'NACK' } });
  await expect.poll(send, { timeout: WITHIN_MS, interval: 250 }).toMatchObject({ type: 'ok' });
  expect(session.broken).toBe(false);
});
