import type { Configs } from '../../core/with-config.ts';
import type { SampleOrder } from './guide.ts';
import type { Sample } from './outcome.ts';
import type { GateTrial, TrialKey } from './trial.ts';

/** A run of a gate, as its process is told to do it: in the words of a command line. */
export interface TrialOrder {
  readonly key: TrialKey;
  /** By name, or as a file. */
  readonly scenario: string;
  readonly suites: string | undefined;
  readonly profile: string | undefined;
  readonly config: Configs;
  readonly reports: string;
}

/** The first message to that process. */
export interface TrialStart extends TrialOrder {
  readonly repeats: boolean;
}

/** The answer to `ready`. */
export interface TrialNext {
  readonly next: SampleOrder | undefined;
}

/** What that process says: the calls of its `Guide`, and its result. */
export type TrialWord =
  | { readonly says: 'progress'; readonly activity: string }
  | { readonly says: 'room' }
  | { readonly says: 'ready' }
  | { readonly says: 'sample'; readonly sample: Sample }
  | { readonly says: 'ended'; readonly trial: GateTrial }
  | {
      readonly says: 'failed';
      readonly code: string;
      readonly message: string;
      readonly hint: string;
    };
