import { UsageError } from '../../core/errors/errors.ts';

/** The RabbitMQ versions that have an image: those of Debian 12 and Debian 13. */
export type RabbitmqVersion = '3.10' | '4';

/** The differences between versions. */
export interface Release {
  /** The name of its folders under images/ and fixtures/, and of its clusters. */
  readonly name: string;
  /**
   * Whether it supports mirrored queues. Version 4 has only quorum queues and single-node queues.
   */
  readonly mirrors: 'yes' | 'no';
}

const releases: ReadonlyMap<string, Release> = new Map([
  ['3.10', { name: 'rabbitmq', mirrors: 'yes' }],
  ['4', { name: 'rabbitmq-4', mirrors: 'no' }],
]);

/** The release of a version. Throws a UsageError if the version has no image. */
export function releaseOf(version: RabbitmqVersion): Release {
  const release = releases.get(version);
  if (release !== undefined) return release;
  const known = [...releases.keys()].join(' or ');
  throw new UsageError(`rabbitmq version: expected ${known}, found ${version}`, {
    hint: "For example rabbitmq({ version: '4' }), which is 4.0.",
  });
}
