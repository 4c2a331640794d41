/** The state of one test, as a line of a results file that outlives its step. A test's last line counts. */
export interface TestResult {
  readonly id: string;
  readonly file: string;
  readonly test: string;
  readonly state: 'unfinished' | 'passed' | 'failed' | 'skipped';
  /** Why it was skipped. */
  readonly note?: string | undefined;
  readonly errors: readonly string[];
}

/** The environment variable that gives the reporter its file. */
export const RESULTS_FILE = 'BLACKSTART_TEST_RESULTS';

/** The prefix of the note of a test that this host could not show. */
export const NOT_SHOWN = 'not shown: ';
