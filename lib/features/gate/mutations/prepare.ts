import { readLayer } from '../../../configuration/read/read-layer.ts';
import { type PrepareGateOptions, prepareGate } from '../prepare/files-gate.ts';
import { gateTrials } from '../prepare/gate-trials.ts';
import { prepareOptionsGate } from '../prepare/options-gate.ts';
import type { ReadyGate } from '../prepare/ready-gate.ts';
import type { TrialRunOptions } from '../run/trial-runner.ts';
import { filesOf } from './read.ts';
import type { ResolvedMutation } from './resolve.ts';

export interface PrepareMutationOptions
  extends Omit<PrepareGateOptions, 'scenarios' | 'baseline' | 'candidate'> {
  readonly run: TrialRunOptions;
}

/**
 * Prepares the same gate that a user's change would get, for a mutation of files or of scenario
 * options.
 */
export function prepareMutation(
  held: ResolvedMutation,
  options: PrepareMutationOptions,
): ReadyGate {
  const { settings, baseline: profile, folder: candidate } = held.mutation;
  return settings === undefined
    ? ofFiles(held, options)
    : prepareOptionsGate({ ...options, scenarios: held.scenarios, settings, profile, candidate });
}

function ofFiles(
  { mutation, scenarios }: ResolvedMutation,
  options: PrepareMutationOptions,
): ReadyGate {
  const candidate = readLayer(mutation.name, filesOf(mutation));
  const baseline = { kind: 'profile', name: mutation.baseline } as const;
  const prepared = prepareGate({ ...options, scenarios, baseline, candidate });
  const { outlook, folder } = prepared;
  return { outlook, folder, run: gateTrials(prepared, options.run) };
}
