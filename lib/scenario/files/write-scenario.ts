import { Document, isCollection } from 'yaml';
import { z } from 'zod';
import { relativeTo } from '../../core/schema/folder.ts';
import { documentSchema, type ScenarioDocument, type WrittenDocument } from './syntax/document.ts';
import type { Named } from './syntax/named.ts';

/**
 * Encodes a document for a file in a folder: durations with units, paths relative to the folder.
 */
export const encodeDocument = (document: ScenarioDocument, folder: string): WrittenDocument =>
  relativeTo(folder, () => z.encode(documentSchema(), document));

/** Formats an encoded document as YAML, laid out as a person would write it. */
export function yamlOf(document: WrittenDocument): string {
  const yaml = new Document(document);
  const flow = (path: Iterable<unknown>) => {
    const node = yaml.getIn(path, true);
    if (isCollection(node)) node.flow = true;
  };
  flow(['timing']);
  for (const name of namesIn(document.topology)) flow(['topology', name]);
  for (const [index, workload] of document.workloads.entries()) {
    for (const name of namesIn(workload)) flow(['workloads', index, name]);
  }
  for (const index of document.expect.keys()) flow(['expect', index]);
  for (const key of ['setup', 'schedule'] as const) {
    for (const [index, { step }] of (document[key] ?? []).entries()) {
      flow([key, index, 'fault']);
      flow([key, index, 'target']);
      // A script of several lines is easier to read as a block.
      if (!JSON.stringify(step ?? '').includes('\\n')) flow([key, index, 'step']);
    }
  }
  // The library puts a text with these control characters in double quotes, but does not escape them.
  return yaml
    .toString({ lineWidth: 100, singleQuote: true })
    .replaceAll(/[\x7f-\x9f]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16)}`);
}

const namesIn = (named: Named): readonly string[] =>
  typeof named === 'string' ? [] : Object.keys(named);
