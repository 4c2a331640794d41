import { z } from 'zod';
import { diskSize } from '../../../core/schema/disk-size.ts';
import { fileOrFolder } from '../../../core/schema/folder.ts';
import { controllerOptions, playbook } from '../controller/options.ts';
import { disksOption } from '../disks/option.ts';
import { newHostsOption } from '../new-hosts/option.ts';

const texts = z.array(z.string().min(1)).readonly();

/** The values of `image` that Blackstart builds itself, with their folders and versions in images/. */
export const MACHINE_IMAGES: ReadonlyMap<string, string> = new Map([
  ['debian-12', 'host'],
  ['debian-13', 'host@13'],
  ['ubuntu-22.04', 'ubuntu@22.04'],
  ['ubuntu-24.04', 'ubuntu@24.04'],
  ['rocky-9', 'rocky@9'],
  ['rocky-10', 'rocky@10'],
]);

export const IMAGE_NAMES: string = [...MACHINE_IMAGES.keys()].join(', ');

export const ansibleOptions = z.strictObject({
  folders: z
    .array(fileOrFolder)
    .min(1)
    .readonly()
    .prefault(['.'])
    .describe(
      'The folders that are copied into Ansible’s container, under the same paths. Ansible runs in the first folder. Default: the folder of this file.',
    ),
  playbooks: z
    .array(playbook)
    .readonly()
    .exactOptional()
    .describe(
      'The playbooks that provision the machines, in order: files, or names such as site.ha.deploy. Default: none, if there is a `command`.',
    ),
  command: z
    .union([z.string().min(1), texts])
    .exactOptional()
    .describe(
      'A shell command that provisions the machines, or a list of them. The disks are saved after each command. Default: none, if there are `playbooks`.',
    ),
  rollout: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'A shell command that applies a change to running machines, in the gate and in the step `playbook`. Default: the provisioning runs again.',
    ),
  upgrade: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'A shell command that runs instead of `rollout` if a revision has another `controller` or other `containerImages`. Default: the `playbooks` run again, if there is no `rollout`.',
    ),
  ...controllerOptions,
  inventory: z
    .array(fileOrFolder)
    .readonly()
    .exactOptional()
    .describe('The inventories, as with -i. Default: those in ansible.cfg.'),
  groups: texts
    .exactOptional()
    .describe(
      'The groups or hosts of the inventory to test. Ansible sees no other host. Default: all hosts.',
    ),
  limit: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'The hosts that become machines, as with --limit. Templates still see the other hosts. Default: all hosts.',
    ),
  arguments: texts
    .exactOptional()
    .describe('More arguments of ansible-playbook, such as -e and --skip-tags. Default: no more.'),
  vaultPasswordFile: z
    .string()
    .min(1)
    .exactOptional()
    .describe(
      'The file with the vault password, relative to the first of `folders`. Default: the one in ANSIBLE_VAULT_PASSWORD_FILE, or in ansible.cfg.',
    ),
  packageSources: z
    .array(
      z.string().regex(/^(\*\.)?[a-zA-Z\d][a-zA-Z\d.-]*(:\d{1,5})?$/, {
        error: 'expected a host, *.domain or an IPv4 address, with an optional port',
      }),
    )
    .readonly()
    .exactOptional()
    .describe(
      'More hosts that machines may reach while they are provisioned. Default: only those of their distribution.',
    ),
  containerImages: z
    .array(
      z.string().regex(/^([a-z\d][a-z\d.-]*(:\d{1,5})?\/)?[a-z\d*][a-z\d*._/-]*(:[\w*.-]+)?$/, {
        error: 'expected the name of an image without a digest, such as registry.example.com/db/*',
      }),
    )
    .readonly()
    .exactOptional()
    .describe(
      'The images of this host’s Docker that machines can pull, such as registry.example.com/db/*. Default: no images.',
    ),
  names: z
    .record(z.string(), z.string())
    .exactOptional()
    .describe(
      'More DNS names for addresses of the run, such as { api.example.com: 10.0.0.100 }. Default: only those of the hosts.',
    ),
  mayFail: texts
    .exactOptional()
    .describe(
      'The names of tasks that a container cannot do; see docs/reference/ansible-provisioning.md. Default: no tasks.',
    ),
  image: z
    .string()
    .min(1)
    .exactOptional()
    .describe(`${IMAGE_NAMES}, or any image with systemd. Default: debian-12.`),
  diskSize: diskSize
    .exactOptional()
    .describe('The size of each machine’s root disk. Default: 8GiB.'),
  disks: disksOption,
  networks: z
    .record(
      z.string(),
      z.string().regex(/^[a-zA-Z][\w.-]{0,14}$/, { error: 'expected an interface, such as eth0' }),
    )
    .exactOptional()
    .describe(
      'The interface for each subnet, such as { 10.0.0.0/22: ens3 }. Default: a /24 on eth0.',
    ),
  newHosts: newHostsOption,
  units: texts
    .exactOptional()
    .describe(
      'More systemd units that targets may name, such as lb/haproxy. Default: only those of the systems.',
    ),
});

export type ProjectOptions = z.output<typeof ansibleOptions>;
