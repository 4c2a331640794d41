import { listFolder } from '../../configuration/text/list-folder.ts';
import { osloParser } from '../../configuration/text/oslo.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { ServicePlan } from '../../core/model/topology.ts';
import { CALLERS, LINES_PORT, MESSAGING } from './names.ts';

export interface MessagingPlanOptions {
  /** Folder with the operator's *.conf files. */
  readonly config: string;
  /** Folders whose files override those in `config`. */
  readonly overlays: readonly string[];
  /** How often the machine resends an unanswered SYN. Undefined keeps the kernel's default. */
  readonly synRetries: number | undefined;
}

/** An RPC server. It is named after its machine, and records the requests that it executes. */
export function serverPlan(options: MessagingPlanOptions): ServicePlan {
  return {
    ...planOf('server', options),
    environment: ({ name }) => ({ MESSAGING_NAME: name }),
    data: ['/var/lib/messaging'],
  };
}

/** The callers' own machine: oslo.messaging behind a TCP port. */
export const callersPlan = (options: MessagingPlanOptions): ServicePlan => ({
  ...planOf('callers', options),
  environment: (_, all) => ({
    MESSAGING_SERVERS: all
      .map(({ name }) => name)
      .filter((name) => name !== CALLERS)
      .join(','),
  }),
  data: [],
});

function planOf(
  name: 'server' | 'callers',
  { config, overlays, synRetries }: MessagingPlanOptions,
): Omit<ServicePlan, 'environment' | 'data'> {
  assertConfiguration(config);
  return {
    name,
    system: MESSAGING,
    image: MESSAGING,
    port: LINES_PORT,
    config: { folder: config, overlays, target: '/etc/messaging', parse: osloParser(['*.conf']) },
    arguments: () => [`rpc-${name}.py`],
    memoryMiB: 80,
    ...(synRetries === undefined
      ? {}
      : { sysctls: { 'net.ipv4.tcp_syn_retries': `${synRetries}` } }),
  };
}

function assertConfiguration(folder: string): void {
  const found = namesIn(folder);
  if (found.some((name) => name.endsWith('.conf'))) return;
  throw new UsageError(
    `messaging config: expected a folder with *.conf files, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/messaging is an example.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder('messaging', folder, () => `expected a folder, but ${folder} is not a folder`);
