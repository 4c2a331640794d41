import type { FileKind } from '../../core/file-kind.ts';
import { untestedRabbitmqSettings } from './beyond-runs.ts';
import { rabbitmqCaveats } from './caveats.ts';
import { rabbitmqChecker } from './checkers.ts';
import { rabbitmqListeners } from './doors.ts';
import { environmentFile } from './environment-file.ts';
import { rabbitmqNames } from './known-names.ts';
import { owned } from './of-site.ts';
import { LEFT_OUT, readRabbitmqFiles } from './read-files.ts';
import { translateNodes } from './translate-nodes.ts';
import { translateTerms } from './translate-terms.ts';
import { rabbitmqValues } from './value-kinds.ts';

const rabbitmq: FileKind = {
  program: 'rabbitmq',
  checker: rabbitmqChecker,
  harmless: ['log.dir', 'log.file'],
  read: readRabbitmqFiles,
  values: rabbitmqValues,
  untestable: untestedRabbitmqSettings,
  names: rabbitmqNames,
  caveats: rabbitmqCaveats,
  listeners: rabbitmqListeners,
  inFolder: /^((?!rabbitmq(?:-env|admin)\.)[^/]+\.conf|(rabbitmq|advanced)\.config)$/,
  alone: /^((?!rabbitmq-env\.)rabbitmq([-_.][^/]*)?\.conf|(rabbitmq|advanced)\.config)$/,
  deployed: (path, all) => {
    const [, folder = '', name] = /^(rabbitmq\/)?conf\.d\/([^/]+\.conf)$/.exec(path) ?? [];
    if (name === undefined) return undefined;
    const isIts = folder !== '' || all.some((one) => /^(rabbitmq|advanced)\.conf/.test(one));
    return isIts ? `zz-${name}` : undefined;
  },
  signature:
    /\{\s*rabbit\s*,|^\s*(cluster_partition_handling|net_ticktime|listeners\.|vm_memory_high_watermark|disk_free_limit|cluster_formation\.|queue_master_locator|collect_statistics_interval)\b/m,
  readInOrder: /\.conf$/,
  isWhole: (name) => /^rabbitmq\.conf(ig)?$/.test(name),
  translate: (text, own, given) => {
    const nodes = translateNodes(text, { own, given, owned });
    const terms = translateTerms(nodes.text, owned);
    return { ...terms, changed: [...nodes.changed, ...terms.changed] };
  },
  ofHarness: new RegExp(`\\{${LEFT_OUT}, true\\},?`, 'g'),
  settingsAreLines: true,
  settingsAreComplete: true,
  owned,
};

export const rabbitmqFiles: readonly FileKind[] = [rabbitmq, environmentFile];
