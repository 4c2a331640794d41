/**
 * Matches any of these phrases in the lower-case words of a line. `*` is any ending. They are the
 * English of servers in general, so add no message of a single product.
 */
const anyOf = (phrases: string): RegExp =>
  new RegExp(`\\b(?:${phrases.trim().split(/,\s+/).join('|').replaceAll('*', '\\w*')})\\b`, 'g');

/** Words that give a reason. */
export const REASONS = {
  limit: anyOf(`
    too (?:many|large|big|long|old|few|small|low|high), no space, (?:disk|is) full,
    out of (?:memory|space), oom, enospc, enomem, emfile,
    (?<!deadline |time limit )exceed*\\b(?! time), exhaust*, limit reached, reached max*, alarm,
    quota, not enough, insufficient`),
  access: anyOf(`
    denied, not (?:permitted|allowed), forbidden, unauthori*, eacces, read only file, blocked,
    login refused, authentication (?:failed|required)`),
  missing: anyOf(`
    no such, not found, (?:does not|doesn't) exist, missing, non ?existent, enoent,
    not (?:set|defined|configured), (?:not|can't|cannot|to) (?:find|resolve),
    no (?:good|valid|suitable|usable|eligible|live), no \\w+ (?:available|found)`),
  invalid: anyOf(`
    invalid, incompatible, unsupported, not supported, unrecogni*,
    unknown (?:option|variable|keyword|command), mismatch*, wrong, bad, illegal, syntax error,
    already (?:in use|exists), (?:does not|doesn't) (?:match|work), unsafe, not (?:be )?safe`),
  data: anyOf('corrupt*, inconsisten*, duplicate, conflict*, diverge*, quarantin*, deadlock'),
  quorum: anyOf(`
    (?:no|not|lost|loss|without|lose) (?:\\w+ ){0,4}(?:quorum|majority), quorum lost, minority,
    non prim*, split brain, partitioned network, network partition, expelled, (?:be|was) fenced,
    evict*`),
} as const;

/** What the logs say about a failed assertion, in words that are harmless otherwise. */
export const TOPICS = {
  loss: anyOf(`
    roll(?:ed|ing)? ?back, discard*, truncated, truncating, (?:was|were) lost, data loss,
    full resync*, unsynchroni*, initiali[sz]ing database, will be initialized, from scratch,
    creating (?:\\w+ ){0,2}(?:base file|database)`),
  'split brain': anyOf(`
    promot*, (?:new|becom*|became|enter*|elected|switch*) (?:\\w+ )?(?:master|primary|leader),
    tak* over`),
} as const;

export type Topic = keyof typeof TOPICS;

/** Words that say that something failed, but not why. */
export const FAILURE = anyOf(`
    fail, fails, failed, failure, error, cannot, can't, could not, couldn't, unable, abort*,
    refus*, reject*, exception, crashed, timed out, timeout, giving up, will not, unavailable,
    down, dead, bad, lost, stuck, stall*, slow, ignor*, waiting for, disabl*`);

/** Every fault breaks connections, so these lines mostly repeat what the scenario did. */
export const CONNECTION = anyOf(`
    connection (?:\\w+ ){0,4}(?:refused|reset|lost|closed|failed|timed out|timeout|problem),
    (?:lost|aborted|closing|closed) (?:\\w+ ){0,2}connection, (?:re)?connect(?:ing)?,
    disconnected, broken pipe, unreachable, not reachable, no route, socket, econn*`);

/** An error with which a service gives up. */
export const EXIT = anyOf('shutting down, exiting, terminating');
