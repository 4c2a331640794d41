import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import type { Answer } from './desk.ts';
import type { Waiting } from './next-claim.ts';

/** A place at the desk: given back when it is disposed of. */
export interface Turn extends Disposable {
  readonly answer: Answer;
}

/** Waits until a claim may begin, or is told that there is no time left for it. */
export async function askDesk(address: string, claim: Waiting): Promise<Turn> {
  const socket = connect(address);
  await once(socket, 'connect');
  socket.write(`${JSON.stringify(claim)}\n`);
  const [answer] = await once(createInterface({ input: socket }), 'line');
  return { answer, [Symbol.dispose]: () => socket.destroy() };
}
