import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { viewQuorumLog } from './quorum-log.ts';
import { observationOf, rabbitmqRedundancy } from './watch.ts';

const all = ['a', 'b', 'c'];

/** The leader of a quorum queue in RabbitMQ 3. */
function leaderWith(output: () => string) {
  let now = 0;
  const exec = vi.fn(async () => ({ output: output() }));
  const get = async (path: string) => (path.endsWith('/status') ? undefined : { leader: 'a' });
  const log = viewQuorumLog(
    { get, exec, queuePath: '%2f/q', machineOf: String },
    { now: () => now },
  );
  const pollForThreeSeconds = async (copies = all) => {
    for (let poll = 0; poll < 29; poll += 1, now += 100) {
      log.take({ copies, voters: 3 });
      await setImmediate();
    }
    return log.take({ copies, voters: 3 });
  };
  return { log, exec, pollForThreeSeconds };
}

test('a member that returns counts once a command shows that it has caught up', async () => {
  let output = '{ok, "positions:5 a=5 b=5 c=5"}';
  const { log, exec, pollForThreeSeconds } = leaderWith(() => output);
  expect(await pollForThreeSeconds()).toEqual({ synchronised: all });
  await pollForThreeSeconds(['a', 'b']);
  expect(exec).toHaveBeenCalledTimes(1);

  output = '"positions:900 a=901 b=900 c=40"';
  expect(await pollForThreeSeconds()).toEqual({ synchronised: ['a', 'b'], catchingUp: 40 });
  expect(exec).toHaveBeenCalledTimes(4);
  output = '"positions:0"';
  expect(await pollForThreeSeconds()).toEqual({ synchronised: [] });
  output = '"positions:950 a=950 b=950 c=950"';
  expect(await pollForThreeSeconds()).toEqual({ synchronised: all });

  output = '"positions:990 a=990 b=950 c=990"';
  log.missedPoll();
  expect(await pollForThreeSeconds()).toEqual({ synchronised: ['a', 'c'], catchingUp: 950 });
});

test('redundancy is unknown if no command reports the positions', async () => {
  const state = await leaderWith(() => 'rabbitmqctl: not found').pollForThreeSeconds();
  const queue = { leader: 'a', copies: all, voters: 3, isMirrored: false, ...state };
  const seen = all.map(
    (one) => [one, observationOf(one, queue, { running: all, partitioned: [] })] as const,
  );
  expect(rabbitmqRedundancy(3)(new Map(seen))).toMatchObject({ full: true, known: false });
});
