import { printVersions, type Versions } from '../../core/cluster/versions.ts';
import { firstError } from './startup-error.ts';

export const rabbitmqVersions: Versions = {
  program: 'RabbitMQ',
  image: 'rabbitmq',
  known: ['3.13', '3.10', '4', '4.1', '4.2'],
  aliases: { '4.0': '4' },
  labels: { '4': 'RabbitMQ 4.0' },
  predicted: ['3.13', '3.10', '4'],
  // rabbitmqctl would start Erlang for this, which takes seconds.
  ask: printVersions({
    RabbitMQ: 'find /usr/lib/rabbitmq /opt -maxdepth 5 -name "rabbit-[0-9]*" -printf "%f\\n"',
  }),
  ownImage: {
    like: 'rabbitmq',
    programs: ['rabbitmq-server'],
    versionOfTag,
    lacks: (exact, { queue }) =>
      queue === 'mirrored' && Number.parseInt(exact, 10) >= 4 ? 'mirrored queues' : undefined,
  },
  // RabbitMQ's manual, "Rolling Upgrade": no quorum queue may lose its majority, and the node hands its leaders over.
  upgrade: {
    before: { rabbitmq: 'rabbitmq-upgrade await_online_quorum_plus_one\nrabbitmq-upgrade drain' },
    causeIn: firstError,
  },
};

/** Every version 3 runs like the default. The official tag `4` is the newest version 4. */
function versionOfTag(tag: string): string | undefined {
  if (/^4\.[01]\b/.test(tag)) return '4.1';
  return /^4\b/.test(tag) ? '4.2' : undefined;
}
