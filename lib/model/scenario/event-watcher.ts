import type { Clock } from '../../core/async/clock.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { between, type Instant } from '../../history/instant.ts';
import type { EventPlace, EventSource, NodeEvent, SeenEvent } from './node-event.ts';
import { describeReport, isReported, linearPattern, pathPattern } from './node-event.ts';
import type { FileChange, LogLine } from './platform.ts';
import type { Observation } from './system.ts';

/** One answer of a node, with the clock time of the request. */
export interface Poll extends EventPlace {
  readonly observation: Observation;
  readonly askedAt: number;
}

/** Gets all that happens on the nodes of a run. Faults and the step `wait` wait here. */
export interface EventWatcher extends EventSource {
  onLog(line: LogLine): void;
  onFile(change: FileChange): void;
  onPoll(poll: Poll): void;
}

type News = LogLine | FileChange | (Poll & { readonly before: Poll });

const LONGEST_LINE = 500;

export function eventWatcher(clock: Clock): EventWatcher {
  const listeners = new Set<(news: News) => void>();
  const polls = new Map<string, Poll>();
  const announce = (news: News): void => {
    for (const listener of listeners) listener(news);
  };
  const timeOf = (news: News): Instant =>
    // The change may have come just after the node had answered the previous poll.
    'before' in news
      ? between(news.before.askedAt, clock.now())
      : (news.happened ?? { at: clock.now(), uncertaintyMs: 0 });
  return {
    onLog: announce,
    onFile: announce,
    onPoll: (poll) => {
      const key = `${poll.machine}/${poll.system}`;
      const before = polls.get(key);
      polls.set(key, poll);
      // A node that has just joined has reported nothing before.
      announce({ ...poll, before: before ?? { ...poll, observation: NOTHING } });
    },
    next: (event, { isAt, withinMs, signal }) =>
      new Promise((resolve) => {
        if (signal?.aborted) return resolve(undefined);
        const match = matcherOf(event);
        const end = (seen?: SeenEvent): void => {
          cancel();
          listeners.delete(listener);
          signal?.removeEventListener('abort', giveUp);
          resolve(seen);
        };
        const giveUp = (): void => end();
        const listener = (news: News): void => {
          const found = isAt(news) ? match(news) : undefined;
          if (found === undefined) return;
          const what = shortLine(withoutSecrets(found).text, LONGEST_LINE);
          end({ ...timeOf(news), machine: news.machine, what });
        };
        const cancel = clock.alarm(withinMs, giveUp);
        signal?.addEventListener('abort', giveUp);
        listeners.add(listener);
      }),
  };
}

const NOTHING: Observation = { reachable: false, role: 'none', members: [], state: {} };

/** A function that returns what was seen, if it is this event. */
function matcherOf(event: NodeEvent): (news: News) => string | undefined {
  if ('log' in event) {
    const pattern = linearPattern(event.log);
    return (news) => ('line' in news && pattern.test(news.line) ? news.line : undefined);
  }
  if ('role' in event || 'state' in event) {
    return (news) =>
      'before' in news &&
      isReported(event, news.observation) &&
      !isReported(event, news.before.observation)
        ? describeReport(event)
        : undefined;
  }
  const [change, glob] =
    'written' in event ? ['written', event.written] : ['renamed', event.renamed];
  const pattern = linearPattern(pathPattern(glob));
  return (news) =>
    'change' in news && news.change === change && pattern.test(news.path) ? news.path : undefined;
}
