import { Option } from 'commander';
import { parseConfig } from '../../clusters/config-files/with-config.ts';

export const configOption = (): Option =>
  new Option(
    '--config <system=folder>',
    'add a folder’s files to the configuration of one system, such as galera=./conf',
  )
    .argParser(parseConfig)
    .default({}, 'none');

export const profileOption = (): Option =>
  new Option(
    '--profile <name>',
    'apply a configuration profile from fixtures/profiles, such as kolla',
  );

export interface ContinueFlags {
  readonly continue?: true;
}

export const continueOption = (): Option =>
  new Option(
    '--continue',
    'go on from the disks of a failed provisioning (docs/guides/ansible.md#after-a-failed-task)',
  );
