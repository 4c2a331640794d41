import { readFileSync, statSync } from 'node:fs';
import { readToEnd } from '../../core/errors/collect-problems.ts';
import { isFixture } from '../../core/package-folder.ts';
import { savedAs } from '../../core/text/encoding.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';
import { unlessForbidden } from '../../core/user-files/mounted-files.ts';
import { configFiles } from '../../model/scenario/copied-files.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { configuredAs, type ServiceConfig } from '../../model/scenario/topology.ts';
import { type Translation, translateBestEffort } from '../apply/translate.ts';
import { readUsersFolder } from '../apply/user-files.ts';
import { textsOfConfig } from '../files.ts';

/**
 * One warning for each of the user's `overlays` that has lines or an encoding which `--config` would adapt. An
 * overlay is not adapted, because it may set a name, a priority or a server on purpose.
 */
export function overlayWarnings({ topology }: Scenario): readonly string[] {
  const configs = new Map(
    topology.machines
      .flatMap(({ services }) => services)
      .flatMap((service) =>
        service.config === undefined ? [] : [[configuredAs(service), service.config] as const],
      ),
  );
  return [...configs].flatMap(([system, config]) =>
    (config.overlays ?? []).flatMap((folder) => {
      if (isFixture(folder) || config.reads !== undefined) return [];
      const remedy = `To have them adapted, remove the folder from the topology, and pass --config ${shellQuote(`${system}=${folder}`)}`;
      const encoded = unlessForbidden(() => encodingsIn(folder)) ?? [];
      if (encoded.length > 0)
        return [
          'overlays are used as they are, and the server may misread these files:',
          ...encoded,
          `Save them as UTF-8 without a byte-order mark. ${remedy}`,
        ].join('\n');
      const lines = hostSpecificIn(folder, system, config).map(
        ({ where, setting, said }) =>
          `  ${where.replace(`${system}/`, '')}: ${said.startsWith(setting) ? '' : `${setting} `}${said.replaceAll(/\s+/g, ' ')}`,
      );
      if (lines.length === 0) return [];
      return [
        'overlays are used as they are, and these host-specific lines may not fit the machines of a run:',
        ...lines,
        remedy,
      ].join('\n');
    }),
  );
}

function encodingsIn(folder: string): readonly string[] {
  return configFiles({ folder, target: '' }).flatMap(({ source, target }) => {
    const saved =
      statSync(source, { throwIfNoEntry: false })?.isFile() && savedAs(readFileSync(source));
    return saved
      ? `  ${target.slice(1)}: it ${saved === 'marked' ? 'has a byte-order mark' : 'is in UTF-16'}`
      : [];
  });
}

/** A file that cannot be read is left to the product, which reports it at startup. */
function hostSpecificIn(
  folder: string,
  system: string,
  config: ServiceConfig,
): readonly Translation[] {
  const { value = [] } = readToEnd(() => {
    const own = textsOfConfig({ ...config, overlays: config.overlays?.filter(isFixture) ?? [] });
    return translateBestEffort(readUsersFolder(system, folder, own).given, () => own).translations;
  });
  return value.toSorted((one, other) =>
    one.where.localeCompare(other.where, 'en', { numeric: true }),
  );
}
