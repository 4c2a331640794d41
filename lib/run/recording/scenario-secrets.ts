import { readFileSync } from 'node:fs';
import { encodeText } from '../../core/text/encoding.ts';
import { addSecrets } from '../../core/text/known-secrets.ts';
import { secretsInVariables } from '../../core/text/masker.ts';
import { secretsIn } from '../../core/text/secrets.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';
import { configFiles } from '../../model/scenario/copied-files.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { commandsOf } from '../../model/scenario/step.ts';
import { plannedServices } from '../preflight/planned-services.ts';

/**
 * Registers the secrets of a scenario, so that they are masked wherever they appear: those in its
 * steps, and in the files, variables and arguments of its services. A user's project registers its
 * own when it is read.
 */
export function addSecretsOf({ name, topology, workloads, setup = [], schedule }: Scenario): void {
  const services = plannedServices(topology);
  const files = services.flatMap(({ service }) => configFiles(service.config));
  const texts = [
    ...[...new Set(files.map(({ source }) => source))].map((path) => readFileSync(path, 'utf8')),
    ...services.map(({ service, self, hosts }) =>
      service.arguments(self, hosts).map(shellQuote).join(' '),
    ),
    ...[...setup.map(({ step }) => step), ...schedule.map(({ fault }) => fault)]
      .flatMap(commandsOf)
      // A script in an unknown encoding prints its bytes, which are then read as UTF-8.
      .flatMap((text) => [text, encodeText(text).toString()]),
  ];
  const variables = services.flatMap(({ service, self, hosts }) =>
    Object.entries(service.environment(self, hosts)),
  );
  addSecrets(
    [...texts.flatMap(secretsIn), ...secretsInVariables(variables)],
    [
      name,
      ...[...topology.systems, ...workloads].map((one) => one.name),
      ...services.flatMap(({ self, service }) => [self.name, service.name]),
    ],
  );
}
