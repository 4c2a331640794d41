import { once } from 'node:events';
import { chmodSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { withWaits } from '../../../core/async/waits.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { daemonNames } from '../../../core/stored-names.ts';
import { describeError } from '../../../core/text/describe-error.ts';
import { tryParseJson } from '../../../core/text/json.ts';
import { type DaemonRequest, type Reply, requestSchema } from './protocol.ts';

/** Executes a request. The result must be serialisable as JSON. */
export type RequestHandler = (order: DaemonRequest, progress: Progress) => Promise<unknown>;

/** Serves requests from this user only. On disposal, requests in progress are still answered. */
export async function serveRequests(path: string, obey: RequestHandler): Promise<AsyncDisposable> {
  const underWay = new Set<Promise<void>>();
  const silent = new Set<Socket>();
  const server = createServer((socket) => {
    // If the client disconnects, it gets no more replies, but its request is still executed.
    socket.on('error', () => socket.destroy());
    silent.add(socket);
    const heard = (order: DaemonRequest, progress: Progress) => {
      silent.delete(socket);
      return obey(order, progress);
    };
    const answering = answer(socket, heard).finally(() => {
      silent.delete(socket);
      underWay.delete(answering);
    });
    underWay.add(answering);
  });
  server.listen(path);
  await once(server, 'listening');
  chmodSync(path, 0o600);
  return {
    [Symbol.asyncDispose]: async () => {
      server.close();
      // Close the connections that have not sent a request yet.
      for (const socket of silent) socket.destroy();
      await Promise.all(underWay);
    },
  };
}

async function answer(socket: Socket, obey: RequestHandler): Promise<void> {
  const say = (reply: Reply) => {
    if (!socket.destroyed) socket.write(`${JSON.stringify(reply)}\n`);
  };
  try {
    const line = await firstLine(socket);
    if (line === undefined) return;
    using repeated = withWaits(monotonicClock, (progress, detail) =>
      say(detail ? { progress, detail } : { progress }),
    );
    const done = await obey(parseRequest(line), repeated.progress);
    say({ done: JSON.parse(JSON.stringify(daemonNames.toStored(done ?? null))) });
  } catch (error) {
    say({ refused: describeError(error) });
  }
  if (socket.destroyed) return;
  // Wait until the reply is sent, not until it is read: the client may be suspended (Ctrl-Z).
  await new Promise<void>((sent) => socket.end(() => sent()));
  socket.destroy();
}

/** Returns undefined if the client only checked that the socket is open. */
async function firstLine(socket: Socket): Promise<string | undefined> {
  let text = '';
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    text += String(chunk);
    const end = text.indexOf('\n');
    if (end !== -1) return text.slice(0, end);
  }
  return undefined;
}

function parseRequest(line: string): DaemonRequest {
  const order = requestSchema.safeParse(tryParseJson(line));
  if (order.success) return order.data;
  throw new UsageError(`expected a request, found ${line.slice(0, 80)}`, {
    hint: 'Use the commands of the same Blackstart release, such as blackstart status.',
  });
}
