import { relative } from 'node:path';
import {
  placeContainers,
  replicasNamed,
  replicasOf,
} from '../../platforms/compose/project/placement.ts';
import { type Project, serviceIn } from '../../platforms/compose/project/project.ts';
import type { ReadProject } from '../../platforms/compose/project/secrets.ts';
import { protocols } from '../../protocols/index.ts';
import type { Line } from '../../protocols/line.ts';
import { ownClient } from '../client/protocol.ts';
import { type Findings, type FoundCluster, monitorsOf, valuesOf } from './findings.ts';
import { formatLine, inline } from './line.ts';
import { machineLines, machinesFor } from './machines.ts';
import { scenarioLines } from './scenarios.ts';

/** The text of blackstart.yaml in a folder, and lines about what was found. */
export function projectFileFor(
  read: ReadProject,
  findings: Findings,
  folder: string,
): { readonly text: string; readonly found: readonly string[] } {
  const { files, envFiles, profiles } = read.source;
  const { clusters } = findings;
  const machines = machinesFor(read.project);
  const targetsOf = (names: readonly string[]): readonly string[] =>
    names
      .flatMap((name) => replicasNamed(replicasOf(read.project), name))
      .map(({ id }) => inline(targetOf(id, read, machines)));
  const paths = (some: readonly string[]) => inline(some.map((path) => relative(folder, path)));
  const manual = withoutRestartPolicy(read, findings);
  const operatorStarts: Line = {
    key: 'operatorStarts',
    value: manual,
    comment: 'they have no restart policy; without this line they stay down after a power cut',
  };
  const topology = [
    `files: ${paths(files)}`,
    ...(envFiles.length > 0 ? [`envFiles: ${paths(envFiles)}`] : []),
    ...(profiles.length > 0 ? [`profiles: ${inline(profiles)}`] : []),
    ...[...findings.lines, ...(manual.length > 0 ? [operatorStarts] : [])].map(formatLine),
    ...machineLines(machines),
    'systems:',
    ...indented(clusters.flatMap(systemLines)),
  ];
  const lines = [
    '# Chaos tests for this Compose project. `blackstart init --help` names the page that explains the settings.',
    '#   blackstart run                           runs every scenario',
    '#   blackstart gate --baseline origin/main   compares the work tree with a revision',
    ...(findings.isFromFiles
      ? ['# The systems were guessed from the files of the project, and have not been tried.']
      : []),
    'topology:',
    '  compose:',
    ...indented(indented(topology)),
    '',
    'scenarios:',
    ...indented(scenarioLines(clusters, targetsOf)),
  ];
  const warning = [
    `warning: these services have no restart policy, so they would stay down after a power cut: ${manual.join(', ')}`,
    '  With `operatorStarts`, runs start them as an operator would. To need no operator, give them `restart: always`.',
  ];
  return {
    text: `${lines.join('\n').trimEnd()}\n`,
    found: [
      ...clusters.map((one) => describeCluster(one, findings)),
      ...describeApart(clusters),
      ...describeLeftOut(read, findings),
      ...(manual.length > 0 ? warning : []),
    ],
  };
}

function targetOf(
  id: string,
  { project }: ReadProject,
  machines: ReturnType<typeof machinesFor>,
): object {
  const placed = placeContainers(project, { machines, clients: [] });
  const machine = placed.find((one) => one.id === id)?.machine ?? id;
  return placed.filter((one) => one.machine === machine).length > 1
    ? { named: [machine], service: id }
    : { named: [machine] };
}

const withoutRestartPolicy = ({ project }: ReadProject, { jobs }: Findings): readonly string[] =>
  startedServices(project).filter((name) => {
    const { restart = 'no', deploy } = serviceIn(project, name);
    const policy = deploy?.['restart_policy'];
    return (
      !jobs.includes(name) &&
      (policy === undefined ? restart === 'no' : Object(policy).condition === 'none')
    );
  });

const startedServices = (project: Project): readonly string[] => [
  ...new Set(replicasOf(project).map(({ service }) => service)),
];

function describeCluster(cluster: FoundCluster, { isFromFiles }: Findings): string {
  const { name, protocol, nodes, problem } = cluster;
  const others = [protocol.monitors?.keys.services ?? [], 'through'].flat().flatMap((key) => {
    const values = valuesOf(cluster, key);
    return values.length === 0 ? [] : `${key} ${values.join(', ')}`;
  });
  const isGuess = isFromFiles || protocol === ownClient;
  const result = isGuess
    ? []
    : [problem === undefined ? 'a test operation succeeded' : 'it does not work yet'];
  return `${isGuess ? 'guessed' : 'found'} ${name} (${protocol.name}): ${[nodes.join(', '), ...others, ...result].join('; ')}`;
}

const describeApart = (clusters: readonly FoundCluster[]): readonly string[] =>
  protocols.flatMap((protocol) => {
    const alike = clusters.filter((one) => one.protocol === protocol);
    return alike.length < 2 || protocol.servers === 'stateless'
      ? []
      : `these systems do not replicate with each other: ${alike.map(({ name }) => name).join(', ')}`;
  });

function describeLeftOut(
  { project }: ReadProject,
  { clusters, whyLeftOut }: Findings,
): readonly string[] {
  const used = clusters.flatMap((one) => [
    ...one.nodes,
    ...one.proxies,
    ...monitorsOf(one),
    ...valuesOf(one, 'client'),
  ]);
  const others = replicasOf(project).filter(
    ({ id, service }) => !used.includes(id) && !used.includes(service),
  );
  return [
    ...Map.groupBy(new Set(others.map(({ service }) => service)), (service) => whyLeftOut(service)),
  ].map(([why, services]) => `left out ${services.join(', ')}: ${why}`);
}

const indented = (lines: readonly string[]): readonly string[] =>
  lines.map((line) => (line === '' ? '' : `  ${line}`));

const systemLines = ({
  name,
  protocol,
  nodes,
  lines,
  problem,
}: FoundCluster): readonly string[] => [
  `${name}:`,
  ...indented([
    `protocol: ${protocol.name}`,
    formatLine({ key: 'nodes', value: nodes, todo: problem }),
    ...lines.map(formatLine),
  ]),
];
