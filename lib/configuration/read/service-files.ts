import { basename, dirname } from 'node:path';
import { readProductFile } from '../../clusters/config-files/read.ts';
import { readToEnd } from '../../core/errors/collect-problems.ts';
import { isFixture } from '../../core/package-folder.ts';
import type { FileKind } from '../../model/product/file-kind.ts';
import { configFiles } from '../../model/scenario/copied-files.ts';
import type { ServiceConfig } from '../../model/scenario/topology.ts';
import { fileKinds } from '../file-kinds.ts';
import type { Files } from '../files.ts';

/** A file of settings that a service gets. */
export interface ServiceFile {
  readonly name: string;
  readonly text: string;
  /** The position of its folder: 0 for `config`, and from 1 for the overlays. */
  readonly layer: number;
  readonly isUsers: boolean;
}

/** Other files may be keys, scripts or data. */
const SETTINGS_FILE = /(?:\.(?:conf|config|cnf|cfg|ini|ya?ml|xml|crm)|-env)$/;

/** A file that cannot be read counts as empty. The product reports it at startup. */
export function serviceFiles(config: ServiceConfig): readonly ServiceFile[] {
  const files = [config.folder, ...(config.overlays ?? [])].flatMap((folder, layer) =>
    configFiles({ folder, target: '' })
      .filter(({ target }) => SETTINGS_FILE.test(target))
      .map(({ source, target }) => ({
        name: target.slice(1),
        text: readToEnd(() => readProductFile(source)).value ?? '',
        layer,
        isUsers: !isFixture(source) && folder !== config.editedBuiltIns,
      })),
  );
  return [...new Map(files.map((file) => [file.name, file])).values()];
}

export const textsOf = (files: readonly ServiceFile[]): Files =>
  new Map(files.map(({ name, text }) => [name, text]));

/** One parser for each program that reads the files. */
export const parsersOf = (
  system: string,
  { parse, parsedLike = system }: ServiceConfig,
): readonly FileKind['read'][] =>
  parse === undefined
    ? fileKinds().flatMap((kind) => (kind.system === parsedLike ? kind.read : []))
    : [parse];

/** The user's files that have no name that the product reads, and that no other file refers to. */
export function unreadFiles(system: string, config: ServiceConfig): Files {
  const files = serviceFiles(config);
  const patterns = config.reads
    ? [config.reads.paths]
    : fileKinds().flatMap((kind) => (kind.system === system ? kind.inFolder : []));
  const isRead = (file: ServiceFile): boolean =>
    patterns.length > 0
      ? patterns.some((one) => one.test(file.name))
      : config.parse?.(textsOf([file])).settings.length !== 0;
  const builtIn = serviceFiles({ ...config, overlays: config.overlays?.filter(isFixture) ?? [] })
    .filter(({ isUsers }) => !isUsers)
    .map(({ name }) => name);
  const lines = files.flatMap(({ text }) => text.split('\n')).filter((one) => !/^\s*#/.test(one));
  const mentions = [...builtIn, ...lines].join('\n');
  const isMentioned = (name: string): boolean =>
    mentions.includes(basename(name)) ||
    mentions.includes(name.includes('/') ? dirname(name) : `${config.target}/*`);
  return textsOf(
    files.filter(
      (file) =>
        file.isUsers && /^\s*[^\s#]/m.test(file.text) && !isRead(file) && !isMentioned(file.name),
    ),
  );
}

/** The configuration as the scenario gave it. */
export const unedited = ({ editedBuiltIns, ...config }: ServiceConfig): ServiceConfig =>
  editedBuiltIns === undefined
    ? config
    : { ...config, overlays: config.overlays?.filter((one) => one !== editedBuiltIns) ?? [] };
