import type { TranslatedFile } from '../../../core/product/file-kind.ts';
import { readOsloFiles } from './parse-oslo.ts';

/**
 * Moves the parameters of the database URL into `connection_parameters`, which oslo.db also
 * accepts. The harness replaces the URL, but parameters such as the query timeout must stay as the
 * operator set them.
 */
export function keepParameters(text: string): TranslatedFile {
  const { settings } = readOsloFiles(new Map([['keystone.conf', text]]));
  const ofDatabase = settings.filter(({ section }) => section === 'database');
  const reported = ofDatabase.find(({ name }) => name === 'connection_parameters')?.value;
  const lines = text.split('\n');
  const changed = ofDatabase.flatMap(({ line, name, value }) => {
    const parameters = /^[^?]*$|@[^@?]*\?(.+)$/.exec(value)?.[1]?.split('&') ?? [];
    if (name !== 'connection' || parameters.length === 0) return [];
    // The certificates exist only on the machines of the real deployment.
    const others = parameters.filter((one) => !one.startsWith('ssl'));
    const becomes = `connection_parameters = ${[...others, ...(reported === undefined ? [] : [reported])].join('&')}`;
    const before = ofDatabase.find((one) => one.name === 'connection_parameters');
    if (before !== undefined) lines[before.line - 1] = '';
    lines[line - 1] = becomes;
    return [{ line, key: name, value, becomes }];
  });
  return { text: lines.join('\n'), changed, missing: [] };
}
