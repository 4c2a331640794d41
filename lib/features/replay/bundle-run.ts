import { realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { imageName } from '../../core/cluster/image-name.ts';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { plannedServices } from '../../run/preflight/planned-services.ts';
import { readHistoryFile } from '../../run/recording/history-file.ts';
import { bundleEntries, type MaskedFile } from './bundle-entries.ts';
import { currentSetUp, fullScenario } from './current-set-up.ts';
import { readStoredRun } from './stored-run.ts';
import { writeTarFile } from './tar-file.ts';

export interface Bundle {
  readonly run: string;
  readonly path: string;
  readonly bytes: number;
  readonly files: readonly string[];
  readonly masked: readonly MaskedFile[];
  readonly captures: readonly string[];
  /** What was left out, and why. */
  readonly without: readonly string[];
}

/**
 * Packs a run into one archive for sharing: history, logs, configuration, versions, captures and
 * reports. Secrets that are recognised by name or format are masked.
 *
 * @throws UsageError if the history can't be read, or the archive can't be written
 */
export async function bundleRun(folder: string, path: string): Promise<Bundle> {
  const { header } = await readHistoryFile(join(folder, 'history.jsonl'));
  const services = await servicesOf(folder);
  const { entries, masked, captures, leftOut } = bundleEntries(folder, services.files);
  const without = [
    ...services.without,
    ...leftOut.map((name) => `${name}: not a file that a run produces`),
  ];
  const about = { run: header.run, masked, unmasked: captures, without };
  const name = basename(realpathSync(folder));
  const files = [
    { name: 'README.txt', contents: Buffer.from(README) },
    { name: 'bundle.json', contents: Buffer.from(`${JSON.stringify(about, null, 2)}\n`) },
    ...entries,
  ];
  try {
    await writeTarFile(
      path,
      files.map((entry) => ({ ...entry, name: `${name}/${entry.name}` })),
      { mtime: new Date(header.startedAt) },
    );
  } catch (cause) {
    throw new UsageError(`${path}: expected a file that can be written, ${messageOf(cause)}`, {
      hint: 'Choose another path with --output.',
      cause,
    });
  }
  return {
    run: header.run,
    path,
    bytes: statSync(path).size,
    files: files.map((entry) => entry.name),
    masked,
    captures,
    without,
  };
}

interface Services {
  readonly files: Readonly<Record<string, string>>;
  readonly without: readonly string[];
}

const FILE = 'services.json';

/**
 * The services' environment and arguments, if they can be rebuilt. A history stores only a digest. Reading the
 * scenario also makes its secrets known.
 */
async function servicesOf(folder: string): Promise<Services> {
  const none = (why: string): Services => ({
    files: {},
    without: [`${FILE}, the environment and arguments of the services: ${why}`],
  });
  try {
    const stored = await readStoredRun(folder);
    const { versions } = stored.report.history.header;
    if (versions['configuration'] !== currentSetUp(stored).versions['configuration'])
      return none('the scenario or its configuration has changed since the run');
    const planned = servicesAsPlanned(fullScenario(stored));
    return { files: { [FILE]: `${JSON.stringify(planned, null, 2)}\n` }, without: [] };
  } catch (error) {
    if (error instanceof UsageError) return none(error.message);
    throw error;
  }
}

const README = `A run of Blackstart, as it was recorded.

report.html       the report; works offline
history.jsonl     all recorded events; \`blackstart judge history.jsonl\` evaluates them again
results.json      the original results, as JSON
*.log             the logs of the services
scenario.yaml     the scenario; \`blackstart run scenario.yaml\` runs it again
configuration/    the lines of each system's files, without comments
services.json     the environment and arguments that the services were started with
versions.json     the software versions of the run
*.pcap            packet captures, if any were made
bundle.json       what was masked (***), what could not be masked, and what was left out
`;

/** How a service is started, without the addresses of a particular run. */
export interface PlannedService {
  readonly machine: string;
  readonly service: string;
  readonly image: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly arguments: readonly string[];
}

/** The environment and arguments of each service of a scenario. */
const servicesAsPlanned = ({ topology }: Scenario): readonly PlannedService[] =>
  plannedServices(topology).map(({ service, self, hosts }) => ({
    machine: self.name,
    service: service.name,
    image: imageName(service.image),
    environment: service.environment(self, hosts),
    arguments: service.arguments(self, hosts),
  }));
