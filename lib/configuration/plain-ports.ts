import type { LayerFile } from './layer.ts';
import { textsLike } from './reading-order.ts';

/**
 * The ports on which a program does not accept the PROXY protocol. Known only if its main file was
 * given.
 */
export const plainPortsIn = (files: readonly LayerFile[]): readonly string[] =>
  files.flatMap((file) => {
    const { port, takesProxyHeader, isWhole, read } = file.kind;
    if (port === undefined || takesProxyHeader === undefined) return [];
    if (isWhole?.(file.name, file.text) !== true) return [];
    const { settings } = read(textsLike(file, files));
    return takesProxyHeader(settings) ? [] : [port(settings)];
  });
