import { readdirSync } from 'node:fs';
import { messageOf, UsageError } from '../../core/errors/errors.ts';
import type { ServicePlan } from '../../core/model/topology.ts';
import { AMQP_PORT, nodeName, RABBITMQ } from './constants.ts';

export interface RabbitmqPlanOptions {
  /** The folder under images/, which selects the version. */
  readonly image: string;
  /**
   * Folder with the operator's *.conf files, or with Erlang term files (rabbitmq.config,
   * advanced.config).
   */
  readonly config: string;
  /** Folders whose files are added on top of `config`. */
  readonly overlays: readonly string[];
  /** The node's number, from 1. */
  readonly number: number;
}

/** The RabbitMQ service. It uses the operator's files unchanged, in name order. */
export function rabbitmqPlan({
  image,
  config,
  overlays,
  number,
}: RabbitmqPlanOptions): ServicePlan {
  assertConfiguration(config);
  return {
    name: 'rabbitmq',
    system: RABBITMQ,
    image,
    port: AMQP_PORT,
    environment: () => ({ RABBITMQ_NODENAME: nodeName(number) }),
    config: { folder: config, overlays, target: '/etc/rabbitmq/conf.d' },
    data: ['/var/lib/rabbitmq/mnesia'],
    arguments: () => [],
    memoryMiB: 300,
  };
}

function assertConfiguration(folder: string): void {
  const found = listFolder(folder);
  if (found.some((name) => /\.(conf|config)$/.test(name))) return;
  throw new UsageError(
    `rabbitmq config: expected a folder with *.conf files, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/rabbitmq is an example.' },
  );
}

function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (cause) {
    throw new UsageError(`rabbitmq config: expected a folder, ${messageOf(cause)}`, {
      hint: 'fixtures/rabbitmq is an example.',
      cause,
    });
  }
}
