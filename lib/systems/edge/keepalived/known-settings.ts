import type { KnownNames } from '../../../core/product/known-names.ts';
import type { ParsedSetting } from '../../../core/product/parsed-setting.ts';
import { KEEPALIVED_WORDS } from './keywords.ts';

/**
 * Whether a keyword is valid in its block. Entries of lists, such as addresses, are not checked.
 */
export const isKnownToKeepalived = ({
  section,
  name,
}: Pick<ParsedSetting, 'section' | 'name'>): boolean =>
  // A per-machine variable of the harness can expand to a whole line.
  name.startsWith('$') || KEEPALIVED_WORDS.get(blockOf(section))?.has(name) !== false;

const blockOf = (section: string): string => section.split(' / ').at(-1)?.split(' ')[0] ?? '';

export const keepalivedNames: KnownNames = {
  has: (setting, reported) => reported.has(setting.name) || isKnownToKeepalived(setting),
  more: [...KEEPALIVED_WORDS.values()].flatMap((words) => [...words]),
  // It logs "Unknown keyword", and reads the next line (lib/parser.c).
  otherwise: 'ignored',
};
