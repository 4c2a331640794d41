import { isFixture } from '../../core/package-folder.ts';
import { encodeText } from '../../core/text/encoding.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import {
  configuredAs,
  type ServiceConfig,
  type ServicePlan,
} from '../../model/scenario/topology.ts';
import type { Files } from '../files.ts';
import { parsersOf, serviceFiles, textsOf, unedited, unreadFiles } from '../read/service-files.ts';
import { READABLE, writeToCache } from './cache.ts';
import { withoutOverridingLines } from './overriding-lines.ts';

/**
 * Lets the user's overlays win over the built-in files, whatever their names. The edited built-in
 * files become the last overlay, so the servers, the predictions and the reports get the same.
 */
export function withOverlaysWinning(scenario: Scenario): Scenario {
  const { topology } = scenario;
  const bySystem = Map.groupBy(
    topology.machines.flatMap(({ services }) => services),
    configuredAs,
  );
  const folders = new Map([...bySystem].map(([system, all]) => [system, editedFolder(all)]));
  const machines = topology.machines.map((machine) => ({
    ...machine,
    services: machine.services.map((service) => {
      if (service.config === undefined) return service;
      const config = unedited(service.config);
      const editedBuiltIns = folders.get(configuredAs(service));
      if (editedBuiltIns === undefined) return { ...service, config };
      const overlays = [...(config.overlays ?? []), editedBuiltIns];
      return { ...service, config: { ...config, overlays, editedBuiltIns } };
    }),
  }));
  return { ...scenario, topology: { ...topology, machines } };
}

/** The services of one system share their files. */
function editedFolder(services: readonly ServicePlan[]): string | undefined {
  let edited: Files = new Map();
  for (const service of new Map(services.map((one) => [one.name, one])).values()) {
    if (service.config !== undefined)
      edited = withEditsFor(configuredAs(service), unedited(service.config), edited);
  }
  if (edited.size === 0) return undefined;
  return writeToCache(
    [...edited].map(([name, text]) => ({ name, bytes: encodeText(text), mode: READABLE })),
  );
}

function withEditsFor(system: string, config: ServiceConfig, earlier: Files): Files {
  if ((config.overlays ?? []).every(isFixture)) return earlier;
  const unread = unreadFiles(system, config);
  const files = serviceFiles(config).filter(({ name }) => !unread.has(name));
  const overlays = textsOf(files.filter(({ isUsers, layer }) => isUsers && layer > 0));
  // An option of the topology is the user's choice too.
  const ofOptions = Object.values(config.optionFiles ?? {});
  const builtIn = textsOf(files.filter((one) => !one.isUsers && !ofOptions.includes(one.name)));
  let edited = earlier;
  for (const read of parsersOf(system, config)) {
    const more = withoutOverridingLines(new Map([...textsOf(files), ...edited]), {
      read,
      winners: read(overlays).settings,
      mayEdit: (file) => builtIn.has(file),
    });
    // A parser may accept a file in a subfolder that the server never opens.
    const emptied = read(unread).settings.map(({ file }) => [file, ''] as const);
    edited = new Map([...edited, ...more, ...emptied]);
  }
  return edited;
}
