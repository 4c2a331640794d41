import type { KnownFile } from './file-kinds.ts';

/** The product's name for messages: `haproxy` for haproxy.cfg. */
export const productNameOf = ({ program }: Pick<KnownFile, 'program'>): string =>
  program.split('.')[0] ?? program;
