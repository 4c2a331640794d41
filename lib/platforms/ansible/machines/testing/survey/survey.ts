import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '../../../../../core/text/shell-quote.ts';

/** What survey.py finds. A key is a part and a name, such as `sysctl net.ipv4.ip_forward`. */
export type Survey = Readonly<Record<string, string>>;

/** A script for root that prints the survey of its host. */
export function surveyScript(): string {
  const read = (name: string): string => readFileSync(join(import.meta.dirname, name), 'utf8');
  const copy = (name: string): string => `printf %s ${shellQuote(read(name))} > /srv/${name}`;
  return [copy('survey.py'), copy('tasks.sh'), read('start.sh')].join('\n');
}

/** One line for each difference: `key: the server's value → the machine's`. */
export const differencesOf = (server: Survey, machine: Survey): readonly string[] =>
  Object.keys({ ...server, ...machine })
    .filter((key) => server[key] !== machine[key])
    .map((key) => `${key}: ${server[key] ?? 'absent'} → ${machine[key] ?? 'absent'}`);
