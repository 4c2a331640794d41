import type { Configs } from '../../core/with-config.ts';
import type { GateTrial, TrialKey } from './trial.ts';

/** A run of a gate, as a process of its own is told to do it: in the words of a command line. */
export interface TrialOrder {
  readonly key: TrialKey;
  /** By name, or as a file. */
  readonly scenario: string;
  readonly suites: string | undefined;
  readonly profile: string | undefined;
  readonly config: Configs;
  readonly reports: string;
}

/** What that process says meanwhile, and in the end. */
export type TrialWord =
  | { readonly says: 'progress'; readonly activity: string; readonly detail?: string | undefined }
  /** Its cluster stands, and this host has room for another one like it. */
  | { readonly says: 'room' }
  | { readonly says: 'ended'; readonly trial: GateTrial }
  | {
      readonly says: 'failed';
      readonly code: string;
      readonly message: string;
      readonly hint: string;
    };
