import { readFileSync } from 'node:fs';
import { imageName } from '../../core/cluster/image-name.ts';
import { configFiles } from '../../core/model/copied-files.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { plannedServices } from '../../run/preflight/planned-services.ts';

/** How a service is started, without the addresses of a particular run. */
export interface PlannedService {
  readonly machine: string;
  readonly service: string;
  readonly image: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly arguments: readonly string[];
}

/** The environment and arguments of each service of a scenario. */
export const servicesAsPlanned = ({ topology }: Scenario): readonly PlannedService[] =>
  plannedServices(topology).map(({ service, self, hosts }) => ({
    machine: self.name,
    service: service.name,
    image: imageName(service.image),
    environment: service.environment(self, hosts),
    arguments: service.arguments(self, hosts),
  }));

/** The content of every configuration file that the services read. */
export const configurationTexts = ({ topology: { machines } }: Scenario): readonly string[] => [
  ...new Set(
    machines
      .flatMap(({ services }) => services.flatMap(({ config }) => configFiles(config)))
      .map(({ source }) => readFileSync(source, 'utf8')),
  ),
];
