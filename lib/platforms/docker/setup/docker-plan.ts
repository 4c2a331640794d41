/** The facts that decide whether Docker may be installed or started. */
export interface HostFacts {
  readonly answers: boolean;
  /** The user named the daemon (DOCKER_HOST or a context), so the user must start it. */
  readonly explicit: boolean;
  readonly installed: boolean;
  readonly root: boolean;
  /** Debian or a derivative. */
  readonly debian: boolean;
  readonly terminal: boolean;
  /** BLACKSTART_INSTALL_ENGINE; undefined if it is not set. */
  readonly permission: 'yes' | 'no' | undefined;
}

export type DockerSetupPlan =
  | { readonly kind: 'use' }
  | { readonly kind: 'start' | 'install'; readonly ask: 'first' | 'no' }
  | { readonly kind: 'refuse'; readonly why: string };

/**
 * Decides whether to use, start or install Docker. A daemon that works, or that the user named, is
 * never touched. With a terminal the user is asked first. Without one, being root on Debian counts
 * as permission.
 */
export function planDockerSetup(facts: HostFacts): DockerSetupPlan {
  const { answers, explicit, installed, root, debian, terminal, permission } = facts;
  if (answers) return { kind: 'use' };
  if (explicit)
    return { kind: 'refuse', why: 'it was chosen explicitly, so no other daemon is used' };
  if (permission === 'no') return { kind: 'refuse', why: 'BLACKSTART_INSTALL_ENGINE=0 forbids it' };
  if (!root) return { kind: 'refuse', why: 'only root may install or start it' };
  if (!debian) return { kind: 'refuse', why: 'this is not Debian or Ubuntu' };
  const ask = terminal && permission !== 'yes' ? 'first' : 'no';
  return { kind: installed ? 'start' : 'install', ask };
}
