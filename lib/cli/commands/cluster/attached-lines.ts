import {
  type AttachedProject,
  servicesWithMachines,
} from '../../../core/cluster/attached-project.ts';
import { faultKindsOn } from '../../../run/phases/chaos/check-parts.ts';
import { faults } from '../../../scenario/faults/index.ts';
import { attachedTopology } from '../../../systems/attached/topology.ts';

/** The containers that Blackstart may touch, and the faults that are and are not available. */
export function attachedLines(project: AttachedProject): readonly string[] {
  const { available, refused } = faultKindsOn(attachedTopology(project), faults);
  const rows = servicesWithMachines(project).map(({ machine, service }) => [
    machine.services.length === 1 ? machine.name : `${machine.name}/${service.name}`,
    service.containerName,
    service.image,
    [describeNetwork(machine), ...service.published.map(describePublishedPort)].join('; '),
  ]);
  const widths = [0, 1, 2].map((column) =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)),
  );
  const isPlain = project.machines.every(({ network }) => network === 'own');
  return [
    `${project.project}: these containers may be touched, and are restored at the end`,
    ...rows.map((row) => `  ${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join('  ')}`),
    ...project.leftAlone.map(({ name, because }) => `  not touched: ${name}, ${because}`),
    `  faults: ${available.join(', ')}${isPlain ? '' : '; network faults only for containers with their own network'}`,
    `  not available: ${refused.join(', ')}`,
  ];
}

const describeNetwork = ({ network, networks }: AttachedProject['machines'][number]): string => {
  switch (network) {
    case 'own':
      return `in ${networks.join(', ')}`;
    case 'host':
      return 'in the host network';
    case 'none':
      return 'in no network';
    case 'foreign':
      return 'in the network of another container';
  }
};

const describePublishedPort = ({ address, port, to }: Published): string =>
  `${address}:${port} → ${to}`;

type Published = AttachedProject['machines'][number]['services'][number]['published'][number];

/** The same information as JSON. */
export const attachedAsJson = (project: AttachedProject) => ({
  project: project.project,
  machines: project.machines.map(({ name, network, networks, services }) => ({
    name,
    network,
    networks,
    services: services.map(({ name: service, containerName, image, ports, published }) => ({
      name: service,
      container: containerName,
      image,
      ports,
      published,
    })),
  })),
  leftAlone: project.leftAlone,
  faults: faultKindsOn(attachedTopology(project), faults).available,
});

/** Suggests the next commands. */
export function nextSteps(project: AttachedProject): readonly string[] {
  const places = servicesWithMachines(project);
  const published = places.flatMap(({ service }) =>
    service.published.map(({ to }) => `${service.name}:${to}`),
  );
  const [first] = places;
  return [
    `next: blackstart load start tcp port=${published[0] ?? '<service>:<port>'}, blackstart fault kill ${first?.machine.name} --for 10s, blackstart status --watch`,
    'when you are done: blackstart down',
  ];
}
