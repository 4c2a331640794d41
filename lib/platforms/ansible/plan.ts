import type { CopyOf } from '../../model/deployment/copy-of.ts';
import type { DeploymentPlan } from '../../model/deployment/plan.ts';

/** What provisions the machines. Paths are relative to `root`. */
export interface Provisioner {
  /** The absolute path of the folder that is copied into Ansible's container. `sourceOf` finds its files. */
  readonly root: string;
  /** Set for the baseline of a gate, whose `root` is that of the candidate. */
  readonly copyOf?: CopyOf | undefined;
  /** The folders of the project by other absolute paths that lead to them. */
  readonly aliases: Readonly<Record<string, string>>;
  /** Undefined for images/ansible. */
  readonly controller: { readonly image: string } | BuiltController | undefined;
  /** Its values may be secrets. */
  readonly environment: Readonly<Record<string, string>>;
  /** The names in `environment` whose values the topology gives itself. The others are from the shell. */
  readonly fixedVariables?: readonly string[];
  /** The files of `root` that are copied. */
  readonly files: readonly string[];
  readonly emptyFolders: readonly string[];
  /** The folder in which Ansible runs, and finds its ansible.cfg. */
  readonly workingFolder: string;
  /** One that is not among `files` is the name of a collection's playbook. */
  readonly playbooks: readonly string[];
  /** Shell commands that run instead of the playbooks. Each is a stage. */
  readonly commands: readonly string[];
  /** A shell command that applies the project to machines that are provisioned already. */
  readonly rollout: string | undefined;
  /** The same for machines that have another version of the controller or of the images. */
  readonly upgrade: string | undefined;
  readonly inventories: readonly string[];
  /** The groups or hosts that stay in the inventory. Undefined for all. */
  readonly groups: readonly string[] | undefined;
  readonly limit: string | undefined;
  /** The hosts that are left out of the inventory. */
  readonly absent?: readonly string[] | undefined;
  /** More arguments of ansible-playbook, such as `--skip-tags` and `-e`. */
  readonly arguments: readonly string[];
  /** An absolute path. The file is not among `files`. */
  readonly vaultPasswordFile: string | undefined;
  /** Those of `vault_identity_list` that this host has. They are not among `files` either. */
  readonly vaultIdentities: readonly VaultIdentity[];
  /** The hosts that machines may reach while they are provisioned, besides their distribution's. */
  readonly packageSources: readonly string[];
  /** Patterns for the images of this host's Docker that machines can pull. */
  readonly containerImages: readonly string[];
  /** The address of each DNS name besides those of the hosts. */
  readonly names: Readonly<Record<string, string>>;
  /** The names of tasks that a container cannot do. */
  readonly mayFail: readonly string[];
}

export interface BuiltController {
  readonly requirements: string;
  /** That file, and the files and folders that it names. */
  readonly sources: readonly string[];
  readonly python?: string;
  readonly virtualEnv?: string;
}

export interface VaultIdentity {
  /** The label with its `@`, or empty. */
  readonly prefix: string;
  /** The absolute path of the password. */
  readonly file: string;
}

/** A host of the inventory. Its namespace in the plan has its name as id, and has its addresses. */
export interface PlannedHost {
  readonly name: string;
  /** An entry of the plan's `images`, or a user's image with the prefix `OWN_IMAGE`. */
  readonly image: string;
  readonly diskMiB: number;
  /** Its disks besides the root disk, if it has any. */
  readonly disks?: readonly PlannedDisk[];
  /** The account and the port that the inventory names for SSH. */
  readonly user: string;
  readonly sshPort: number;
}

export interface PlannedDisk {
  /** Its path, as the inventory has it. */
  readonly device: string;
  readonly mib: number;
}

/** What leads to production if it is looked up outside a run. */
export interface OwnHosts {
  /** Those of the machines, and the virtual IPs. */
  readonly addresses: readonly string[];
  readonly virtualIps: readonly string[];
  /** The values of variables such as `api_fqdn`. Only hints use them. */
  readonly likelyNames: readonly string[];
}

/**
 * A user's inventory as machines. Each of its `containers` on a machine is a systemd unit: `service`
 * is its name without `.service`, and `id` is `machine/service`.
 */
export interface AnsiblePlan extends DeploymentPlan {
  readonly name: 'ansible';
  readonly provisioner: Provisioner;
  readonly hosts: readonly PlannedHost[];
  /** Those of `hosts` that only a later revision has, and the network without them. */
  readonly newHosts?: {
    readonly names: readonly string[];
    readonly networkBefore: Pick<DeploymentPlan, 'networks' | 'namespaces'>;
  };
  readonly own: OwnHosts;
  /** The absolute folder of each own client's Dockerfile, by its service. Each is among `images`. */
  readonly clientFolders: ReadonlyMap<string, string>;
}

/** The id of the namespace of Ansible's container. It is on the clients' side, and in every network. */
export const CONTROLLER = 'ansible.controller';
