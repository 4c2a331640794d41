import { monotonicClock } from '../core/async/clock.ts';
import type { Host } from '../model/cluster/machine.ts';
import type { Service } from '../model/cluster/service.ts';
import type { FormOptions } from '../model/scenario/system.ts';
import { connectTo, type Endpoint } from './endpoint.ts';
import type { Line } from './line.ts';
import type { Members, RunFiles } from './members.ts';
import type { TlsOptions } from './options.ts';
import type { Server } from './servers.ts';

/** How `init` finds the members and the settings of a system that is running. */
export interface Discovery {
  /** A first message that needs no login, and changes nothing. Empty if the server speaks first. */
  readonly hello: string;
  /** Set if TLS starts inside the protocol, so that one port may serve with and without it. */
  readonly startsTls?: true;
  /** Ports to which `init` must never connect. */
  readonly fragilePorts?: readonly number[];
  /**
   * Set if cluster peers use a port of their own. A connection to another server's client port then does not make the
   * two one cluster.
   */
  readonly hasPeerPort?: true;
  /** With `only-writer`, a proxy must not lead to a replica. With `leader`, every node passes writes on. */
  readonly primary?: 'only-writer' | 'leader';
  /** The name of another kind of server, if the server shows only after the login that it is one. Rejects if this login may not ask. */
  identify?(access: Access): Promise<string | undefined>;
  /** Sends a request with `PADDING` after a login. No server may replicate it. */
  sendLarge?(access: Access, number: number): Promise<unknown>;
  /** The request of `sendLarge` as bytes, if it needs no login. */
  largeMessage?(access: Access, number: number): string;
  /** The TCP port of the server that answers, if it gets the request over a Unix socket, and so from a proxy. */
  portBehindSocket?(access: Access): Promise<number | undefined>;
  /** The places for the workload's data, the best first. `ports` has every port of the nodes. */
  places?(
    nodes: readonly Access[],
    ports: readonly Access[],
  ): Promise<readonly (readonly Line[])[]>;
  /** The settings that make the load write as the project's own clients do. It gets the values of their variables. */
  clientSettings?(values: readonly string[]): readonly Line[];
  /** The settings that show that a server is meant as a cache. Undefined for a store, and if it does not tell. */
  whyCache?(node: Access, place: ServerPlace): Promise<string | undefined>;
  /** Finds a load that the servers accept. If set, `init` does not search for a login and a place for the data. */
  findLoad?(search: LoadSearch): Promise<FoundLoad | NoLoad>;
  /**
   * Finds all settings of a system. If set, `init` tries no login before the systems are known, and does not search for
   * the login or for `tls`.
   */
  findSettings?(search: SettingsSearch): Promise<FoundSettings>;
}

/** What a project shows of the purpose of a server. */
export interface ServerPlace {
  /** Whether it is a single server without a volume, and the project has a database of another kind. */
  readonly isDisposable: boolean;
}

/** The values of a login. For an absent one, the protocol's default applies. */
export interface Login {
  readonly user?: string;
  readonly password?: string;
  readonly vhost?: string;
  /** For a server that wants one at the login. */
  readonly database?: string;
  /** The page of a web server. */
  readonly path?: string;
  readonly tls?: TlsOptions;
}

/** The values in a project that may be parts of a login, the likely ones first. */
export type LoginValues = Readonly<
  Record<'users' | 'passwords' | 'vhosts' | 'databases', readonly string[]>
>;

/** A server with a login that it accepts. */
export interface Access {
  readonly server: Server & { readonly service: string; readonly spoken: string };
  readonly login: Login;
  readonly endpoint: Endpoint;
  /** A system with this server as its only node. */
  readonly members: Members;
  readonly inRun: Host;
  /** The service that runs it, for its own tools. */
  readonly service?: () => Service | undefined;
}

/** The options of a workload that a system has been seen to serve, and the settings that it needs for that. */
export interface FoundLoad {
  readonly load: Readonly<Record<string, string | number>>;
  readonly lines: readonly Line[];
}

/** Why no load is served. */
export interface NoLoad {
  readonly problem: string;
  /** Set if the servers work, and only the request does not suit them. */
  readonly lacksRequest: boolean;
}

export interface LoadSearch extends Pick<FormOptions, 'clock' | 'signal'> {
  /** The proxy, or else the first node. */
  readonly front: Access;
  /** The health check of the first node. */
  readonly healthCheck: string;
  reachesNodes(login: Login): Promise<boolean>;
}

export interface SettingsSearch extends Pick<Members, 'credential'> {
  /** The first node, without a login. */
  readonly node: Access;
  readonly files: RunFiles;
  /** The logins in the project that this node accepts. */
  logins(): AsyncIterable<readonly Line[]>;
  /** The first certificate authority of the project that is accepted, or else a marked line. */
  tlsLine(isAccepted: (tls: TlsOptions) => Promise<boolean>): Promise<Line>;
  /** Forms the system with these settings, and sends an operation. Resolves to the problem, if there is one. */
  attempt(lines: readonly Line[], workload?: string): Promise<string | undefined>;
}

export interface FoundSettings {
  readonly lines: readonly Line[];
  readonly problem?: string | undefined;
  readonly furtherLoads?: readonly FurtherLoad[];
  readonly warnings?: readonly string[];
}

/** A workload that `init` proposes beside that of the protocol. */
export interface FurtherLoad {
  readonly workload: string;
  readonly load?: FoundLoad['load'];
  /** A measure of it that must be 0. */
  readonly neverMeasure?: string;
}

/** Makes a request so large that `init` can follow its packets through a proxy. */
export const PADDING = 'x'.repeat(2_000);

/** Each user without a password, and with each of these. Undefined is the protocol's default user. */
export const loginsOf = (
  users: readonly (string | undefined)[],
  passwords: readonly string[],
): readonly Login[] =>
  [...new Set(users)].flatMap((user) =>
    [undefined, ...passwords].map((password) => ({
      ...(user && { user }),
      ...(password && { password }),
    })),
  );

const ANSWER_WITHIN_MS = 1_500;

/**
 * Sends bytes on a new connection, and returns the first that come back, or else an empty text. Without
 * a message, it only connects. Never rejects.
 */
export function exchange(endpoint: Endpoint, message: string | undefined): Promise<string> {
  return new Promise((resolve) => {
    const { socket, readyEvent } = connectTo(endpoint);
    const cancel = monotonicClock.alarm(ANSWER_WITHIN_MS, () => end(''));
    const end = (answer: string): void => {
      cancel();
      socket.destroy();
      resolve(answer);
    };
    socket.once(readyEvent, () =>
      message === undefined ? end(readyEvent) : socket.write(message, 'latin1'),
    );
    socket.once('data', (bytes: Buffer) => end(bytes.toString('latin1')));
    socket.on('error', () => end('')).once('close', () => end(''));
  });
}
