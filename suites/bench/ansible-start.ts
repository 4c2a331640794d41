import { globSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { monotonicClock } from '../../lib/core/async/clock.ts';
import { silent } from '../../lib/core/async/progress.ts';
import { packageFolder } from '../../lib/core/package-folder.ts';
import { runProgram } from '../../lib/core/run-program.ts';
import { shellQuote } from '../../lib/core/text/shell-quote.ts';
import { ansiblePlan, prepare } from '../../lib/platforms/ansible/platform.ts';
import { OWN } from '../../lib/platforms/ansible/provisioning/controller.ts';
import { AWAITING_SERVICES } from '../../lib/platforms/ansible/provisioning/restore.ts';
import { commandOf } from '../../lib/platforms/ansible/provisioning/run-ansible.ts';
import { startPrepared } from '../../lib/platforms/ansible/testing/provisioned.ts';
import { setUpFor } from '../../lib/run/preflight/set-up-docker.ts';
import { judgeFile } from '../../lib/run/store/judge-file.ts';
import { readScenario } from '../../lib/scenario/files/read-scenario.ts';
import { targetLine, timingTable } from './tables.ts';
import { elapsed, timed, timingOf } from './timing.ts';

const EXAMPLE = join(packageFolder, 'examples/ansible/rabbitmq/blackstart.yaml');
const ROUNDS = 3;
const AT_MOST_TIMES = 1.2;

/** Provisioning beside ansible-playbook alone on such machines, the boot from the cached disks, and a whole run. */
export async function ansibleStarts(
  note: (what: string) => void,
  file: string = EXAMPLE,
): Promise<string> {
  const { topology, file: scenario = file } = readScenario(file);
  const plan = ansiblePlan(topology.platform);
  using cache = mkdtempDisposableSync(join(tmpdir(), 'blackstart-bench-'));
  const surroundings = { env: { ...process.env, XDG_CACHE_HOME: cache.path }, progress: silent };
  const options = { ...(await setUpFor([topology], surroundings)), ...surroundings };

  note('ansible-playbook alone');
  // Without its settings, Blackstart's hook is off. This also makes the disk of the image, which all projects share.
  const command = `mv ${OWN}/settings.json /run; time -p ${commandOf(plan.provisioner).map(shellQuote).join(' ')} && mv /run/settings.json ${OWN}`;
  const platform = { ...plan, provisioner: { ...plan.provisioner, commands: [command] } };
  const plain = await timed(1, async () => {
    await prepare({ ...topology, platform }, options);
    const [log = ''] = globSync(join(cache.path, '**/*.log'));
    return Number(/^real (.+)/m.exec(readFileSync(log, 'utf8'))?.[1]) * 1_000;
  });
  note('provisioning');
  const ours = await timed(1, () => elapsed(() => prepare(topology, options)));
  note('starts from the cache');
  const prepared = await prepare(topology, options);
  const boots: number[] = [];
  const start = await timed(ROUNDS, async () => {
    const startedAt = monotonicClock.now();
    await using _ = await startPrepared(prepared, topology, (activity) => {
      if (activity === AWAITING_SERVICES) boots.push(monotonicClock.now() - startedAt);
    });
    return monotonicClock.now() - startedAt;
  });
  note('a whole run');
  const run = await timeRun(resolve(scenario), cache.path);
  const boot = timingOf(boots);
  const ownStartMs = run.formMs - boot.medianMs;
  const times = ours.medianMs / plain.medianMs;
  return [
    timingTable([
      { what: 'ansible-playbook alone, on booted machines', timing: plain },
      { what: 'provisioning, with the boot and the saving of the disks', timing: ours },
      {
        what: `boot of ${plan.hosts.length} machines from the cache, until systemd answers`,
        timing: boot,
      },
      { what: 'the same, until their services run', timing: start },
      { what: 'blackstart run, from the cache', timing: timingOf([run.wholeMs]) },
      { what: "of that, the cluster's own start after the boot", timing: timingOf([ownStartMs]) },
      { what: 'of that, the faults', timing: timingOf([run.faultsMs]) },
      { what: 'of that, the wait for recovery after them', timing: timingOf([run.settleMs]) },
    ]),
    `Provisioning takes ${times.toFixed(2)} times as long; the target of ${AT_MOST_TIMES} is ${times <= AT_MOST_TIMES ? 'met' : 'missed'}.`,
    targetLine({ what: 'The boot from the cache', foundMs: boot.medianMs, atMostMs: 5_000 }),
    targetLine({
      what: "A run without its faults and the cluster's own start",
      foundMs: run.wholeMs - ownStartMs - run.faultsMs,
      atMostMs: 30_000,
    }),
  ].join('\n');
}

type RunTimes = Readonly<Record<'wholeMs' | 'formMs' | 'faultsMs' | 'settleMs', number>>;

/** Times the command until its process has ended. The run must pass. */
async function timeRun(scenario: string, cache: string): Promise<RunTimes> {
  const args = [join(packageFolder, 'bin/blackstart.js'), 'run', scenario];
  const wholeMs = await elapsed(() =>
    runProgram(process.execPath, args, { cwd: cache, env: { XDG_CACHE_HOME: cache } }),
  );
  const { events } = (await judgeFile(join(cache, 'reports/latest/history.jsonl'))).history;
  const startOf = (name: string): number =>
    events.of('phase').find(({ phase }) => phase === name)?.t ?? Number.NaN;
  return {
    wholeMs,
    formMs: startOf('steady') - startOf('form'),
    faultsMs: startOf('settle') - startOf('chaos'),
    settleMs: startOf('final') - startOf('settle'),
  };
}
