/**
 * The state of a class in the middle of a step: a message has left, and a later write is still
 * open. `observe` has shown only the two ends of the step, so each field comes from one of them.
 */
import type { ServerObservation } from '../../invariants/index.ts';
import type { LogView } from '../engine/index.ts';

/**
 * The term, the vote and the log are those after the step, because the receiver of the message may
 * rely on them. A new leadership and new commits may count the open write, so they are left out
 * with all that follows from them: the new leader's entries, other voters, and a snapshot's commit.
 */
export function betweenWrites(
  before: ServerObservation | null,
  after: ServerObservation,
): ServerObservation {
  const { epoch, votedFor, hasNoVote, cluster, electionTimeoutMs } = after;
  const { electorates, hasOwnQuorum } = before ?? {};
  const isElected = isElectedIn(before, after);
  const log = isElected && after.log !== null ? withoutTerm(after.log, epoch) : after.log;
  return {
    role: isElected ? roleBeforeLeading(before, after) : after.role,
    leads: after.leads && !isElected,
    leader: null,
    epoch,
    log,
    decided: Math.min(after.decided, before?.decided ?? 0),
    applied: Math.min(after.applied, before?.applied ?? 0),
    ...(baseOf(after) > committedIn(before) && { hasOpenSnapshot: true }),
    ...(votedFor !== undefined && { votedFor }),
    ...(hasNoVote && { hasNoVote }),
    ...(electorates && { electorates }),
    ...(hasOwnQuorum && { hasOwnQuorum }),
    ...(cluster !== undefined && { cluster }),
    ...(electionTimeoutMs !== undefined && { electionTimeoutMs }),
  };
}

function isElectedIn(before: ServerObservation | null, after: ServerObservation): boolean {
  return after.leads && !(before?.leads === true && before.epoch === after.epoch);
}

/** A first leader may be appointed. It has then never been a candidate, and needs no votes. */
function roleBeforeLeading(before: ServerObservation | null, after: ServerObservation): string {
  if (before === null) return 'follower';
  if (before.epoch === after.epoch) return before.role;
  return after.hasNoVote === true ? 'follower' : 'candidate';
}

function baseOf({ log }: ServerObservation): number {
  return (log?.firstIndex ?? 1) - 1;
}

function committedIn(seen: ServerObservation | null): number {
  if (seen === null) return 0;
  return Math.max(Math.min(seen.decided, seen.applied), baseOf(seen));
}

/** The log without the entries of `term` at its end. */
function withoutTerm(log: LogView, term: number): LogView {
  let { lastIndex } = log;
  while (lastIndex >= log.firstIndex && log.termAt(lastIndex) === term) lastIndex--;
  return {
    ...log,
    lastIndex,
    termAt: (index) => (index > lastIndex ? -1 : log.termAt(index)),
    at: (index) => (index > lastIndex ? undefined : log.at?.(index)),
  };
}
