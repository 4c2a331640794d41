import { Option } from 'commander';

/** The `--name` option, which selects a cluster. */
export const nameOption = (): Option =>
  new Option('--name <name>', 'the cluster to use; needed only if several are up');

export interface ClusterFlags {
  readonly name?: string;
}
