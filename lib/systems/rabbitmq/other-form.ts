import type { ParseProblem } from '../../core/found-setting.ts';

const TERMS =
  'expected lines like key = value, found Erlang terms, which belong in advanced.config';
const LINES = 'expected Erlang terms, found lines like key = value, which belong in rabbitmq.conf';

/** Detects a file that is written in the syntax of RabbitMQ's other file format. */
export function wrongFormat(file: string, text: string): ParseProblem | undefined {
  const lines = text.split('\n');
  const first = lines.findIndex((line) => !/^\s*([#%].*)?$/.test(line));
  const isOther = file.endsWith('.conf') ? /^\s*[[{]/ : /^\s*[\w.-]+\s*=/;
  if (!isOther.test(lines[first] ?? '')) return undefined;
  return { file, line: first + 1, why: file.endsWith('.conf') ? TERMS : LINES };
}
