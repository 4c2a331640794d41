import { stripVTControlCharacters } from 'node:util';

const LINES = 15;

/**
 * The last lines of a build's output, without colours, and with only the last state of a progress
 * bar.
 */
export const buildOutputTail = (output: string): readonly string[] =>
  stripVTControlCharacters(output)
    .split('\n')
    .flatMap((line) => line.split('\r').findLast((part) => part.trim() !== '') ?? [])
    .slice(-LINES);
