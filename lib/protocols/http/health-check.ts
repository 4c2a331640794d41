import type { HealthCheck } from '../../core/cluster/health-check.ts';
import { pathOf } from '../../core/deployment/plan.ts';
import { isRefusingStatus } from '../../core/errors/client-errors.ts';
import { messageOf } from '../../core/errors/errors.ts';
import type { Json } from '../../core/history/format/values.ts';
import { shortList } from '../../core/text/short-list.ts';
import { CONNECT_WITHIN_MS } from '../members.ts';
import type { Server } from '../servers.ts';
import { type HttpTarget, requestOf } from './client.ts';
import { connectHttp } from './connection.ts';

/** From good to bad. A server that answers 401 or 404 is alive, though it serves nothing. */
const LEVEL = { serves: 0, alive: 1, down: 2 };

interface Answer {
  readonly level: number;
  /** The status of the response, or why there was none. */
  readonly status: number | string;
  readonly lacksText?: boolean;
}

/**
 * Checks that as many servers answer as well as they do now. Each is asked directly, because a proxy
 * hides a broken one. They are counted, because an active server and its standby may swap their roles.
 */
export async function answersAsNow(
  name: string,
  servers: readonly Server[],
  targetOf: (server: Server) => HttpTarget,
  path: Json = null,
): Promise<HealthCheck> {
  const askAll = (): Promise<readonly Answer[]> =>
    Promise.all(servers.map((server) => ask(targetOf(server), path)));
  const first = new Map((await askAll()).map((answer, index) => [servers[index], answer]));
  // A server that joins must be as good as the worst of them.
  const [worst] = [...first.values()].toSorted((one, other) => other.level - one.level);
  const check: HealthCheck['check'] = async () => {
    const before = servers.map((server) => first.get(server) ?? worst);
    const now = await askAll();
    const isGood = [LEVEL.serves, LEVEL.alive]
      .map(reaches)
      .find((test) => now.filter(test).length < before.filter(test).length);
    if (isGood === undefined) return undefined;
    const worse = servers.flatMap(({ id }, index) => {
      const [was, is] = [before[index], now[index]];
      if (!isGood(was) || isGood(is)) return [];
      if (typeof is?.status !== 'number') return `${id} does not answer (${is?.status})`;
      return is.lacksText
        ? `${id} answers without the expected text`
        : `${id} answers with status ${is.status} instead of ${was?.status}`;
    });
    const isRefused = now.some(
      (is, index) => isGood(before[index]) && !isGood(is) && isRefusingStatus(is.status),
    );
    return { problem: shortList(worse), ...(isRefused && { code: 'refused' }) };
  };
  return {
    name,
    check,
    get needs() {
      return servers.map(pathOf);
    },
  };
}

const reaches =
  (level: number) =>
  (answer: Answer | undefined): boolean =>
    answer !== undefined && answer.level <= level;

async function ask(target: HttpTarget, path: Json): Promise<Answer> {
  try {
    const request = requestOf(target, path);
    const connection = await connectHttp(target.endpoint, CONNECT_WITHIN_MS);
    const response = await connection.ask(request, CONNECT_WITHIN_MS).finally(connection.destroy);
    const { status } = response;
    const outcome = target.outcomeOf(response);
    if (outcome.type === 'ok') return { level: LEVEL.serves, status };
    const level = status < 500 ? LEVEL.alive : LEVEL.down;
    return { level, status, lacksText: outcome.error.code === 'HTTP_TEXT' };
  } catch (error) {
    return { level: LEVEL.down, status: messageOf(error) };
  }
}
