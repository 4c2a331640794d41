import type { ServicePlan, Topology } from './topology.ts';

/** The topology with each of its services changed. */
export const withServices = (
  topology: Topology,
  change: (service: ServicePlan) => ServicePlan,
): Topology => ({
  ...topology,
  machines: topology.machines.map((machine) => ({
    ...machine,
    services: machine.services.map(change),
  })),
});

/** The service with these variables on top of its own. */
export const withEnvironment = (
  service: ServicePlan,
  on: Readonly<Record<string, string>>,
): ServicePlan => ({
  ...service,
  environment: (self, all) => ({ ...service.environment(self, all), ...on }),
});
