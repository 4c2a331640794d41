import type { Json } from '../../core/history.ts';
import type { HttpAnswer, HttpRequest } from '../../core/http.ts';
import { connectHttp, type Endpoint, type HttpConnection } from '../../core/http-connection.ts';
import { openLane, type Session } from '../../core/lane.ts';
import type { Host } from '../../core/machine.ts';
import type { Client, LaneOptions, Operation, Outcome } from '../../core/system.ts';
import { endpointAt } from './address.ts';
import { type Classified, classifyAnswer, classifyError, isKeystones, notSent } from './errors.ts';
import { API_PORT } from './names.ts';
import { issueToken } from './token.ts';

const BACK_OFF_MS = 100;

/**
 * After this time the client retries the connection, instead of waiting for the kernel to resend
 * the SYN.
 */
const CONNECT_WITHIN_MS = 500;

/** Long enough for the client's own timeout to expire first. */
const ANSWER_WITHIN_MS = 60_000;

/** After this time the login is tried on another node. */
const LOG_IN_WITHIN_MS = 10_000;

/** Maps the operations of a data model to Keystone requests, and its responses to results. */
export interface Words {
  /** Whether the operation needs a token. */
  readonly needsToken: (operation: Operation) => boolean;
  readonly request: (operation: Operation, token: string) => HttpRequest;
  /** The HTTP status that means `ok`. */
  readonly good: (operation: Operation) => number;
  /** The value of an outcome. Also called for an operation without a response. */
  readonly value?: (operation: Operation, answer: Answered | undefined) => Json | undefined;
}

/** A response, and the node that sent it. */
export interface Answered extends HttpAnswer {
  /** Undefined behind a shared address, unless the proxy sets `x-backend`. */
  readonly backend: string | undefined;
}

export interface ClientOptions {
  readonly endpoints: (machines: readonly Host[]) => readonly string[];
  readonly words: Words;
}

/** Opens one client. It logs in once, and again if its token is rejected. */
export function openClient(
  machines: readonly Host[],
  { clock, lane, timeoutMs }: LaneOptions,
  { endpoints, words }: ClientOptions,
): Client {
  const all = endpoints(machines).map((address) => destinationAt(address, machines));
  const purse: Purse = { token: undefined };
  return openLane({
    clock,
    timeoutMs,
    machines: [...all.slice(lane % all.length), ...all.slice(0, lane % all.length)],
    backOffMs: BACK_OFF_MS,
    connect: (destination) => openSession(destination, words, purse),
  });
}

/** The state that a client keeps across connections. */
interface Purse {
  token: string | undefined;
}

interface Destination extends Endpoint {
  /** Whether this is one machine's own address. */
  readonly own: boolean;
}

function destinationAt(address: string, machines: readonly Host[]): Destination {
  const endpoint = endpointAt(address, API_PORT);
  const machine = machines.find((one) => one.address === endpoint.address);
  return { ...endpoint, name: machine?.name ?? address, own: machine !== undefined };
}

/**
 * A session stays with one Keystone while that accepts connections. Keystone closes the connection
 * after each response, so every request opens a new one.
 */
async function openSession(destination: Destination, words: Words, purse: Purse): Promise<Session> {
  let connection = await connectHttp(destination, CONNECT_WITHIN_MS);
  let broken = false;
  const renew = async (): Promise<string> => {
    purse.token = await issueToken(destination, { scope: 'project', withinMs: LOG_IN_WITHIN_MS });
    return purse.token;
  };
  if (purse.token === undefined) {
    connection.destroy();
    await renew();
  }
  const open = async (): Promise<HttpConnection> => {
    if (connection.closed) connection = await connectHttp(destination, CONNECT_WITHIN_MS);
    return connection;
  };
  const ask = async (operation: Operation, token: string): Promise<Answered | Classified> => {
    const opened = await open().catch(notSent);
    if ('type' in opened) {
      broken = true;
      return opened;
    }
    try {
      const answer = await opened.ask(words.request(operation, token), ANSWER_WITHIN_MS);
      return { ...answer, backend: backendOf(answer, destination) };
    } catch (thrown) {
      broken = true;
      return classifyError(thrown);
    }
  };
  const askWithToken = async (operation: Operation): Promise<Answered | Classified> => {
    const first = await ask(operation, purse.token ?? '');
    if ('type' in first || !words.needsToken(operation) || !isRefused(first)) return first;
    // The request had no effect, so it is safe to retry.
    const token = await renew().catch(() => undefined);
    return token === undefined ? first : ask(operation, token);
  };
  return {
    get broken() {
      return broken;
    },
    destroy: () => connection.destroy(),
    execute: async (operation) => {
      const answer = await askWithToken(operation);
      return outcomeOf(operation, answer, { destination, words });
    },
  };
}

const isRefused = ({ status, headers }: HttpAnswer): boolean =>
  status === 401 && isKeystones(headers);

function backendOf({ headers }: HttpAnswer, { own, name }: Destination): string | undefined {
  const said = headers['x-backend'];
  if (typeof said === 'string') return said;
  return own ? name : undefined;
}

interface Meaning {
  readonly destination: Destination;
  readonly words: Words;
}

function outcomeOf(
  operation: Operation,
  answer: Answered | Classified,
  { destination, words }: Meaning,
): Outcome {
  const answered = 'type' in answer ? undefined : answer;
  const machine = answered?.backend ?? destination.name;
  try {
    const found = words.value?.(operation, answered);
    const value = found === undefined ? {} : { value: found };
    if (answered?.status === words.good(operation)) return { type: 'ok', machine, ...value };
    const classified = 'type' in answer ? answer : classifyAnswer(answer);
    return { ...classified, machine, ...value };
  } catch (thrown) {
    // The response could not be parsed.
    return { ...classifyError(thrown), machine };
  }
}
