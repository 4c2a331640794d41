import { globSync } from 'node:fs';
import { join, relative } from 'node:path';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortList } from '../../../core/text/wording.ts';
import { smallTextAt } from '../../../core/user-files/mounted-files.ts';
import {
  describeJob,
  type JobWatch,
  remediesFor,
  watchingJobs,
} from '../../../model/cluster/jobs.ts';
import { assertNoneExited, describeExit } from '../../../model/cluster/service-startup.ts';
import { isAmong, type PlannedScript, pathOf } from '../../../model/deployment/plan.ts';
import type { PlatformInit } from '../../../model/deployment/platform.ts';
import type { UserProject } from '../../../model/deployment/project.ts';
import type { Login } from '../../../protocols/discovery.ts';
import { isStateless, serverKinds } from '../../../protocols/index.ts';
import type { Line } from '../../../protocols/line.ts';
import { firstOf } from '../../../protocols/servers.ts';
import { START_WITHIN_MS } from '../../project/plan.ts';
import { ownClientFor } from '../files/clusters.ts';
import { type Recognised, recognise, serverIn } from '../files/recognise.ts';
import { type Findings, type FoundCluster, monitorsOf } from '../findings.ts';
import { candidatesIn } from './candidates.ts';
import { type ConfigureOptions, configure } from './configure.ts';
import { type Group, groupsOf } from './groups.ts';
import { withoutHealthChecks } from './health-ports.ts';
import { acceptedLogins, accessTo, type LoginSearch } from './logins.ts';
import type { Listener, RunningProject } from './project.ts';
import { type Routes, serversBehind, traceRoutes } from './routes.ts';
import { namesOf } from './settings.ts';
import { type Survey, survey } from './survey.ts';

/**
 * Finds the systems of a running project, and tries each. The guesses from its files decide only two things: how long
 * to wait for a container that does not answer, and what to propose if no protocol is recognised.
 *
 * @throws HarnessError `SERVICE_ENDED` as soon as a set-up job or another service has failed
 */
export async function discover(
  project: RunningProject,
  script: PlannedScript | undefined,
  init: PlatformInit,
): Promise<Findings> {
  const services = project.machines.flatMap((one) => one.services);
  const guesses = recognise(project.read);
  const expected = guesses
    .filter((one) => ['replicating', 'on-database'].includes(serverIn(one)?.protocol.servers ?? ''))
    .map(({ name }) => name);
  if (script !== undefined) {
    await watchingJobs(services, project, (watch) =>
      survey(project, { ...watch, expected, starting: expected, until: 'listening' }),
    );
    await project.inspector.runScript(script);
  }
  const helpers = guesses.filter(({ kind }) => kind === 'job' || kind === 'proxy');
  const starting = [...expected, ...helpers.map(({ name }) => name)];
  return watchingJobs(services, project, async ({ signal, jobs }) => {
    const state = await survey(project, { signal, jobs, expected, starting, until: 'joined' });
    // On a slow host, a server that cannot start may still have been running when the start ended.
    if (state.listeners.length === 0) await assertNoneExited(services);
    return findingsIn(state, { ...project, signal }, { guesses, script, init, jobs });
  });
}

interface Known extends Pick<JobWatch, 'jobs'> {
  readonly guesses: readonly Recognised[];
  readonly script: PlannedScript | undefined;
  readonly init: PlatformInit;
}

async function findingsIn(
  state: Awaited<ReturnType<typeof survey>>,
  project: RunningProject,
  { guesses, script, init, jobs: unfinished }: Known,
): Promise<Findings> {
  const { read, progress } = project;
  const search = {
    ...project,
    plan: { ...project.plan, reachable: state.reachable },
    candidates: candidatesIn(read, script?.paths ?? []),
  };
  progress('trying the credentials that the project contains');
  const logins = new Map(await Promise.all(state.listeners.map((one) => loggedIn(one, search))));
  const listeners = [...logins.keys()];
  progress('following requests through proxies');
  const routes = await traceRoutes({ ...search, listeners, logins }, state.links);
  const options = { ...search, listeners, logins, routes, reasons: await exitsIn(project) };

  const all = await withoutHealthChecks(
    withMovedServers(groupsOf({ ...state, listeners }, options), options),
    options,
  );
  const main = all.filter(
    (one) => !isStateless(one) || one.managers || one.nodes.length + one.entries.length > 1,
  );
  const databases = guesses.filter(({ kind }) => kind === 'database').map(({ name }) => name);
  // Many databases have a status page, which says nothing about their data.
  const apps = all.filter(
    (one) => !main.includes(one) && !databases.includes(firstOf(one.nodes).service),
  );
  const clusters = await (main.length > 0
    ? configureAll(main, apps, options)
    : configureAll(databases.length > 0 ? [] : all, [], options));
  const servicesOf = (some: Survey['containers']) =>
    project.plan.containers
      .filter(({ id }) => some.some((one) => one.id === id))
      .map(({ service }) => service);
  const listening = servicesOf(state.containers.filter((one) => one.listeners.length > 0));
  const jobs = read.services
    .map(({ name }) => name)
    .filter((name) => !servicesOf(state.containers).includes(name));
  const mayBeUnformed = clusters.some(
    ({ name, protocol, problem, isApp }) =>
      problem !== undefined || (!isApp && name !== protocol.systemName),
  );
  for (const job of mayBeUnformed ? unfinished() : []) {
    if (!listening.includes(job.name))
      options.reasons.set(
        job.name,
        [`warning: ${describeJob(job)}`, ...remediesFor([job])].join('. '),
      );
  }
  const { servicesKey: key } = init;
  const { containers } = project.plan;
  if (clusters.length === 0) {
    const mayServe = (service: string) => listening.length === 0 || listening.includes(service);
    const own = ownClientFor(guesses.filter(({ name }) => mayServe(name)));
    const [first] = containers.filter(({ service }) => mayServe(service));
    const alike = containers.filter(({ service }) => service === first?.service);
    if (first === undefined) {
      throw new UsageError('init: expected a service that runs on the machines, found none', {
        hint: `Check that the ${read.wording.project} starts its services, and that they start at boot.`,
      });
    }
    clusters.push(key === undefined ? own : { ...own, nodes: namesOf(alike, project) });
  }
  const nodes = clusters.flatMap((one) => [...one.nodes, ...monitorsOf(one)]);
  const others = containers.filter((one) => !isAmong(one, nodes));
  return {
    clusters,
    seen: containers.map(({ id }) => id),
    whyLeftOut: (service) => options.reasons.get(service) ?? whyNoSystem(service, state, options),
    jobs,
    lines: [
      ...(key === undefined || others.length === 0
        ? []
        : [{ key, value: namesOf(others, project) }]),
      ...(script === undefined && mayBeUnformed ? scriptLines(read, init) : []),
      ...startWithinLines(state.changedAt - project.startedAt),
    ],
    isFromFiles: false,
  };
}

/**
 * Tries the systems in parallel. If a cluster has not formed, each of its nodes looks like a system, and takes the
 * whole timeout. Systems that need a packet trace or more forwarded addresses follow one by one.
 *
 * @param apps single web servers, which become systems only if they serve a request
 */
async function configureAll(
  main: readonly Group[],
  apps: readonly Group[],
  options: ConfigureOptions,
): Promise<FoundCluster[]> {
  const groups = [...main, ...apps];
  const configured = async (group: Group): Promise<FoundCluster> =>
    main.includes(group)
      ? configure(nameOf(group, main), group, options)
      : { ...(await configure(nameOf(group, groups), group, options)), isApp: true };
  const goesAlone = ({ protocol: { discovery }, entries }: Group): boolean =>
    discovery.findSettings !== undefined ||
    (discovery.findLoad !== undefined && entries.length > 0);
  const together = await allAfterSettled(
    groups.map(async (group) => (goesAlone(group) ? undefined : configured(group))),
  );
  const clusters: FoundCluster[] = [];
  for (const [index, group] of groups.entries()) {
    const found = together[index] ?? (await configured(group));
    if (
      !(found.lacksRequest || found.isApp) ||
      found.problem === undefined ||
      clusters.length === 0
    )
      clusters.push(found);
    else
      for (const { service } of [...group.nodes, ...group.entries])
        options.reasons.set(service, found.problem);
  }
  return clusters;
}

/** Why services are down that are no finished jobs. A node that has crashed would otherwise just be missing. */
async function exitsIn({ machines, plan }: RunningProject): Promise<Map<string, string>> {
  const exits = new Map<string, string>();
  for (const one of machines.flatMap(({ services }) => services)) {
    const { running, exitCode } = await one.state();
    const { id = one.name, service = id } =
      plan.containers.find((own) => pathOf(own) === `${one.machine}/${one.name}`) ?? {};
    if (!running) exits.set(service, `warning: ${id} ${await describeExit(one, exitCode)}`);
  }
  return exits;
}

/** A job or a definitions file may create the user some seconds after the server listens. */
const REFUSED_FOR_MS = 15_000;

/** A listener with its first login. Some servers show only after the login what they are. */
async function loggedIn(
  server: Listener,
  search: LoginSearch,
): Promise<readonly [Listener, Login | undefined]> {
  const { clock, signal } = search;
  if (server.protocol.discovery.findSettings !== undefined) return [server, undefined];
  for (const waitMs of [0, REFUSED_FOR_MS]) {
    await clock.sleep(waitMs, signal);
    let limited: Login | undefined;
    for await (const login of acceptedLogins([server], search)) {
      if (isMonitor(server)) return [server, login];
      try {
        const name = await server.protocol.discovery.identify?.(accessTo(server, login, search));
        return [{ ...server, ...serverKinds.find(({ spoken }) => spoken === name) }, login];
      } catch {
        limited ??= login;
      }
    }
    if (limited !== undefined) return [server, limited];
  }
  return [server, undefined];
}

const isMonitor = ({ spoken, protocol }: Listener): boolean => spoken !== protocol.name;

/** `db`, or `db-orders` after its first node if several systems have the protocol. */
function nameOf(group: Group, all: readonly Group[]): string {
  const usual = group.protocol.systemName;
  const alike = all.filter(({ protocol }) => protocol === group.protocol);
  const endings = alike.map(({ nodes }) =>
    firstOf(nodes)
      .id.toLowerCase()
      .replaceAll(/[^a-z0-9]/g, '-'),
  );
  const place = alike.indexOf(group);
  return alike.length === 1
    ? usual
    : `${usual}-${new Set(endings).size === alike.length ? endings[place] : place + 1}`;
}

function whyNoSystem(
  service: string,
  { containers }: Survey,
  { plan, listeners, routes }: ConfigureOptions,
): string {
  const running = containers.find(({ id }) =>
    plan.containers.some((one) => one.id === id && one.service === service),
  );
  if (running === undefined) return 'a job that has finished';
  const own = listeners.filter((one) => one.service === service);
  const proxy = own.find((one) => routes.has(one));
  if (proxy !== undefined)
    return `a proxy for ${shortList(serversBehind(proxy, routes).map(({ id }) => id))}; \`through\` takes one proxy, which leads to one system`;
  const monitors = own.find(isMonitor)?.protocol.monitors;
  if (monitors !== undefined)
    return `a ${monitors.title} without a connection to a server of the project`;
  const unknown = [...new Set(running.listeners.map(({ port }) => port))].filter((port) =>
    own.every((one) => one.port !== port),
  );
  if (unknown.length > 0)
    return `no built-in protocol answers at port ${shortList(unknown.map(String))}; your own client can test it (docs/guides/compose-client.md)`;
  return own.length === 0
    ? 'no TCP port is open to the network'
    : `a single ${firstOf(own).spoken} server at port ${firstOf(own).port}, which may be only a status page; to test it, add it to \`systems\``;
}

/** Proposes twice the time of this start as `startWithin`, if that is more than the default. */
const startWithinLines = (ms: number): readonly Line[] =>
  2 * ms > START_WITHIN_MS
    ? [{ key: 'startWithin', value: `${Math.ceil((2 * ms) / 1_000)}s` }]
    : [];

/** Points to scripts that act on the containers. Only the user knows whether one forms a cluster, or breaks it. */
function scriptLines(
  { workingFolder: cwd }: UserProject,
  { script }: PlatformInit,
): readonly Line[] {
  const scripts = globSync(['*.sh', '*/*.sh'], { cwd })
    .map((name) => join(cwd, name))
    .filter((path) => script?.test(smallTextAt(path) ?? ''))
    .map((path) => relative(cwd, path))
    .toSorted();
  const [first, other] = scripts;
  if (first === undefined) return [];
  const todo = `if ${other === undefined ? first : `one of ${shortList(scripts)}`} forms a cluster, run: blackstart init --force --after-up ${other === undefined ? first : '<script>'}`;
  return [{ key: 'afterUp', value: first, isExample: true, todo }];
}

interface MovedOptions extends Pick<RunningProject, 'machines'> {
  readonly listeners: readonly Listener[];
  readonly routes: Routes;
}

/**
 * Adds a group for the server that a cluster manager runs on one of its machines, at a virtual IP. A service can be
 * in only one system, so a server with data is preferred.
 */
export function withMovedServers(
  groups: readonly Group[],
  options: MovedOptions,
): readonly Group[] {
  const { machines, listeners, routes } = options;
  const services = machines.flatMap((one) => one.services).filter(({ manager }) => manager);
  const moved = [...Map.groupBy(services, ({ manager }) => manager).values()].flatMap((cluster) => {
    const managers = cluster.map(({ machine, name }) => `${machine}/${name}`);
    const own = listeners.filter(({ id }) => managers.includes(id));
    const isClone = (one: Listener): boolean =>
      own.some(({ id, port }) => id !== one.id && port === one.port);
    if (managers.length < 2 || own.some((one) => isClone(one) && one.protocol.storesData))
      return [];
    const servers = own.filter((one) => one.virtualIp && !routes.has(one) && !isClone(one));
    const node = servers.find(({ protocol }) => protocol.storesData) ?? servers[0];
    return node
      ? { protocol: node.protocol, nodes: [node], monitors: [], entries: [], managers }
      : [];
  });
  const taken = moved.flatMap(({ managers }) => managers);
  const all = [
    ...groups.filter(({ nodes }) => !nodes.some(({ id }) => taken.includes(id))),
    ...moved,
  ];
  // Leave out pcsd, the web interface of Pacemaker, which also answers at every virtual IP.
  const main = all.filter(({ nodes }) => nodes.some(({ service }) => service !== 'pcsd'));
  return main.length > 0 ? main : all;
}
