import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { lastException } from '../../../core/errors/stack-traces.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import type { Service } from '../../../model/cluster/service.ts';
import { assertRunning, errorLineIn, logName } from '../../../model/cluster/service-startup.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilRedundant,
} from '../../../model/scenario/forming.ts';
import type { FormOptions, Observation, Redundancy } from '../../../model/scenario/system.ts';
import { Agent } from '../../../protocols/http/node-http.ts';
import { type HttpRequest, requestHttp } from '../../../protocols/http/request.ts';
import { keystoneRedundancy } from '../../../protocols/openstack/keystone/watch.ts';
import { issueToken } from './clients/login.ts';
import { API_PORT, administrator, KEYSTONE } from './names.ts';
import { watchKeystone } from './watch.ts';

const FORM_WITHIN_MS = 90_000;
/** Six processes load at once, on two CPUs. */
const WARM_WITHIN_MS = 30_000;
const STOP_WITHIN_MS = 30_000;

/** uWSGI keeps running if it cannot load the application. */
const WITHOUT = /no app loaded/;

/** With `need-app`, it restarts the worker in a loop instead. */
const DEATH = /worker \d+ \(pid: \d+\) died/;
const DEATHS = 2;

/** Starts all stopped nodes at once. The first node seeds the database if it is empty. */
export async function formKeystone(
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = servicesOf(machines, KEYSTONE, [KEYSTONE]);
  const before = await Promise.all(services.map((service) => service.state()));
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${machines.length} Keystones, and their database`);
  await untilRedundant(
    `${machines.length} Keystones respond and reach their database`,
    machines,
    { watch: watchKeystone, redundancy: inDetail },
    { ...options, services, assertAlive: assertLoads, withinMs: FORM_WITHIN_MS },
  );
  // Skips the warm-up for the restart at the end of a run, because no load follows.
  if (before.every(({ exitCode }) => exitCode !== undefined)) return;
  options.progress(`warming ${machines.length} Keystones up`);
  await allAfterSettled(machines.map(warm));
}

async function warm(machine: Machine): Promise<void> {
  await warmUp(machine, WARM_WITHIN_MS).catch((cause: unknown) => {
    const within = `${WARM_WITHIN_MS / 1_000} s`;
    throw new HarnessError(
      'TIMEOUT',
      `${machine.name}: expected Keystone to serve client requests within ${within}: ${messageOf(cause)}`,
      {
        hint: `See ${logName({ machine: machine.name, name: KEYSTONE })} in the folder of this run.`,
        cause,
      },
    );
  });
}

/** Throws if the service has exited, or if its workers cannot load the application. */
async function assertLoads(service: Service): Promise<void> {
  await assertRunning(service);
  const lines = await service.lastLines();
  const deaths = lines.filter((line) => DEATH.test(line)).length;
  if (deaths < DEATHS && !lines.some((line) => WITHOUT.test(line))) return;
  throw new HarnessError(
    'SERVICE_ENDED',
    `${service.machine}/${service.name} can't be loaded: ${lastException(lines) ?? errorLineIn(lines)}`,
    { hint: `See ${logName(service)} in the folder of this run.` },
  );
}

export async function stopKeystone(
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  progress('stopping every Keystone');
  await allAfterSettled(
    servicesOf(machines, KEYSTONE, [KEYSTONE]).map((service) =>
      stopIfRunning(service, STOP_WITHIN_MS),
    ),
  );
}

function inDetail(observations: ReadonlyMap<string, Observation>): Redundancy {
  const { full, detail } = keystoneRedundancy(observations);
  const states = [...observations].map(
    ([name, { state }]) => `${name}: API ${state['api']}, database ${state['database']}`,
  );
  return { full, detail: [detail, ...states].join('; ') };
}

/**
 * Twice the number of workers (fixtures/keystone/uwsgi.ini), so that every worker gets a request.
 */
const AT_A_TIME = 4;

/**
 * Sends a Keystone the requests that clients will send, so that every worker has loaded the code for them.
 * A worker's first responses take seconds, later ones tens of milliseconds. With three cold Keystones on
 * two CPUs, a load would queue up faster than they warm up.
 *
 * @param withinMs the limit for each response; throws if one takes longer
 */
async function warmUp({ name, address }: Machine, withinMs: number): Promise<void> {
  const agent = new Agent();
  const endpoint = { name, address, port: API_PORT };
  try {
    const token = await issueToken(endpoint, { scope: 'project', withinMs });
    for (const question of warmUpRequests(name, token)) {
      const asked = Array.from({ length: AT_A_TIME }, (_, number) =>
        requestHttp({ ...endpoint, ...question(number) }, { agent, withinMs }),
      );
      await Promise.all(asked);
    }
  } finally {
    agent.destroy();
  }
}

/**
 * The warm-up requests, in order. A duplicate project is rejected late enough to warm up the same
 * code.
 */
function warmUpRequests(name: string, token: string): readonly ((number: number) => HttpRequest)[] {
  const headers = { 'x-auth-token': token, 'x-subject-token': token };
  const domain = administrator.domain;
  const create = (number: number): HttpRequest => ({
    path: '/v3/projects',
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify({ project: { name: `warm-${name}-${number}`, domain_id: domain } }),
  });
  const validate = () => ({ path: '/v3/auth/tokens', headers });
  return [validate, create, validate];
}
