import type { Agent } from '../machines/agent.ts';

export interface ReplaceableAgent extends Agent {
  /** Lets the pending commands end first. Later ones wait for the new agent. */
  replace(start: () => Promise<Agent>): Promise<void>;
}

/** An agent that can be replaced while the proof of another fault uses it. */
export function replaceableAgent(first: Agent): ReplaceableAgent {
  let current = Promise.resolve(first);
  let latest = first;
  const pending = new Set<Promise<unknown>>();
  const ask = <T>(command: (agent: Agent) => Promise<T>): Promise<T> => {
    const answer = current.then(command);
    pending.add(answer);
    return answer.finally(() => pending.delete(answer));
  };
  return {
    nft: (...given) => ask((agent) => agent.nft(...given)),
    exec: (args) => ask((agent) => agent.exec(args)),
    spawn: (...given) => ask((agent) => agent.spawn(...given)),
    end: (name) => ask((agent) => agent.end(name)),
    clone: (...given) => ask((agent) => agent.clone(...given)),
    write: (...given) => ask((agent) => agent.write(...given)),
    order: (...given) => ask((agent) => agent.order(...given)),
    replace: async (start) => {
      current = Promise.allSettled([current, ...pending]).then(async () => {
        latest[Symbol.dispose]();
        latest = await start();
        return latest;
      });
      await current;
    },
    [Symbol.dispose]: () => latest[Symbol.dispose](),
  };
}
