import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { silent } from '../../../core/async/progress.ts';
import { runProgram } from '../../../core/run-program.ts';
import { aptInstall } from '../../../platforms/docker/setup/apt.ts';
import type { HostContainer, HostContainers } from './host-containers.ts';

export interface SshHosts {
  readonly hosts: ReadonlyMap<string, HostContainer>;
  /** Makes GNU parallel find these hosts, and no others. */
  readonly env: Readonly<Record<string, string>>;
}

export interface SshHostsOptions {
  /** An image that is built on the folder ssh-host. */
  readonly image: string;
  readonly count: number;
  /** Gets the key and the settings of the SSH client. */
  readonly folder: string;
}

/** Starts the hosts `host-1` and so on, each with an SSH server. */
export async function startSshHosts(
  containers: HostContainers,
  { image, count, folder }: SshHostsOptions,
): Promise<SshHosts> {
  if (!['parallel', 'rsync', 'ssh'].every((program) => existsSync(`/usr/bin/${program}`))) {
    await aptInstall(
      ['parallel', 'rsync', 'openssh-client'],
      'the tests of --on need them',
      silent,
    );
  }
  const [key, config] = [join(folder, 'key'), join(folder, 'ssh-config')];
  await runProgram('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  const hosts = new Map<string, HostContainer>();
  for (let number = 1; number <= count; number += 1) {
    const host = await containers.start(`host-${number}`, image);
    await host.run(
      `echo '${readFileSync(`${key}.pub`, 'utf8').trim()}' > /root/.ssh/authorized_keys; /usr/sbin/sshd`,
    );
    hosts.set(`host-${number}`, host);
  }
  const lines = [
    ...[...hosts].map(([name, { address }]) => `Host ${name}\n  HostName ${address}`),
    'Host *',
    '  User root',
    `  IdentityFile ${key}`,
    '  StrictHostKeyChecking no',
    '  UserKnownHostsFile /dev/null',
    '  LogLevel ERROR',
  ];
  writeFileSync(config, `${lines.join('\n')}\n`);
  return { hosts, env: { PARALLEL_SSH: `ssh -F ${config}` } };
}
