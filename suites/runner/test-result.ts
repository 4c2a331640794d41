import type {} from 'vitest';

/** The state of one test, as a line of a results file that outlives its step. A test's last line counts. */
export interface TestResult {
  readonly id: string;
  readonly file: string;
  readonly test: string;
  readonly state: 'unfinished' | 'passed' | 'failed' | 'skipped';
  /** Why it was skipped. */
  readonly note?: string | undefined;
  /** What the product did, if that was not its usual behaviour. */
  readonly outcome?: string | undefined;
  readonly errors: readonly string[];
}

/** Another line of a results file: how long a test file took, with its hooks. */
export interface FileTime {
  readonly file: string;
  readonly seconds: number;
}

/** The environment variable that gives the reporter its file. */
export const RESULTS_FILE = 'BLACKSTART_TEST_RESULTS';

declare module 'vitest' {
  interface TaskMeta {
    /** See `TestResult`. */
    outcome?: string;
  }
}

/** The notes of skipped tests. The text before the colon is the reason by which `npm test` counts them. */
export const skipNotes = {
  /** A kernel feature or a program that this host lacks. Only such a skip is exempt from the cap. */
  missing: (what: string, detail: string): string => `missing ${what}: ${detail}`,
  slowHost: (detail: string): string => `slow host: ${detail}`,
};
