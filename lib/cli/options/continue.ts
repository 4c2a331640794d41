import { Option } from 'commander';

export interface ContinueFlags {
  readonly continue?: true;
}

export const continueOption = (): Option =>
  new Option(
    '--continue',
    'go on from the disks of a failed provisioning (docs/ansible-stages.md)',
  );
