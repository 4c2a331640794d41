/** What oslo.log puts before each line of a traceback: day, time, process, level, logger. */
const PREFIX = /^\S+ \S+ \d+ ERROR [\w.]+ /;

const EXCEPTION = /^(?:[\w.]+(?:Error|Exception)\b|[a-z][\w.]+\.[A-Z]\w+: )/;

/** The last line of the last traceback, which names the cause: as Python prints it before logging is set up, and after. */
export const lastException = (lines: readonly string[]): string | undefined =>
  lines.map((line) => line.replace(PREFIX, '')).findLast((line) => EXCEPTION.test(line));
