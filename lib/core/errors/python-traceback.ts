/** The prefix that oslo.log adds to each traceback line: date, time, process, level, logger. */
const PREFIX = /^\S+ \S+ \d+ ERROR [\w.]+ /;

const EXCEPTION = /^(?:[\w.]+(?:Error|Exception)\b|[a-z][\w.]+\.[A-Z]\w+: )/;

/**
 * The last line of the last Python traceback, which names the cause. It works with and without the
 * oslo.log prefix.
 */
export const lastException = (lines: readonly string[]): string | undefined =>
  lines.map((line) => line.replace(PREFIX, '')).findLast((line) => EXCEPTION.test(line));
