/** The rules of the Raft in `node.ts`, and the names of its ten bugs. */
import type { Command } from 'schism/engine';

export const BUGS = [
  'votes-twice',
  'vote-not-stored',
  'longer-log-wins',
  'old-vote-counts',
  'no-previous-check',
  'always-truncates',
  'whole-log-matched',
  'whole-log-committed',
  'leader-counts-twice',
  'commits-old-term',
] as const;

export type Bug = (typeof BUGS)[number] | 'none';
export type Entry = { term: number; command: Command };
export type Saved = { term: number; votedFor: string | null; log: Entry[] };
export type Ask = { type: 'RequestVote'; term: number; lastIndex: number; lastTerm: number };
export type Append = {
  type: 'AppendEntries';
  term: number;
  prevIndex: number;
  prevTerm: number;
  entries: Entry[];
  commit: number;
};
export type Vote = { term: number; granted: boolean };
export type Appended = { term: number; success: boolean; match: number };

export const ELECTION_MS = 150;
export const HEARTBEAT_MS = 50;

const termAt = (log: Entry[], index: number): number => log[index - 1]?.term ?? 0;

export function askFor({ term, log }: Saved): Ask {
  return { type: 'RequestVote', term, lastIndex: log.length, lastTerm: termAt(log, log.length) };
}

/** A message carries one entry, so that a follower may have more than the leader has checked. */
export function appendFor({ term, log }: Saved, next: number, commit: number): Append {
  const prevIndex = next - 1;
  const entries = log.slice(prevIndex, next);
  return {
    type: 'AppendEntries',
    term,
    prevIndex,
    prevTerm: termAt(log, prevIndex),
    entries,
    commit,
  };
}

export function mayVote({ term, votedFor, log }: Saved, from: string, ask: Ask, bug: Bug): boolean {
  const isFree = votedFor === null || votedFor === from || bug === 'votes-twice';
  const byTerm = bug === 'longer-log-wins' ? 0 : ask.lastTerm - termAt(log, log.length);
  return ask.term === term && isFree && (byTerm || ask.lastIndex - log.length) >= 0;
}

/** Changes a follower's log and commit index. */
export function accept(state: Saved & { commitIndex: number }, append: Append, bug: Bug): Appended {
  const { term, log } = state;
  const { prevIndex, prevTerm, entries, commit } = append;
  const fits = bug === 'no-previous-check' || termAt(log, prevIndex) === prevTerm;
  if (append.term < term || prevIndex > log.length || !fits) {
    return { term, success: false, match: 0 };
  }
  const isNew = entries.some((entry) => entry.term !== termAt(log, prevIndex + 1));
  if (isNew || bug === 'always-truncates') log.splice(prevIndex, Infinity, ...entries);
  const checked = prevIndex + entries.length;
  const limit = bug === 'whole-log-committed' ? log.length : checked;
  state.commitIndex = Math.max(state.commitIndex, Math.min(commit, limit));
  return { term, success: true, match: bug === 'whole-log-matched' ? log.length : checked };
}

/** `matches` has the leader's own durable length first. */
export function committed({ term, log }: Saved, matches: number[], bug: Bug): number {
  const counted = bug === 'leader-counts-twice' ? [...matches, matches[0] ?? 0] : matches;
  const index = Math.min(counted.toSorted((a, b) => b - a)[matches.length >> 1] ?? 0, log.length);
  return termAt(log, index) === term || bug === 'commits-old-term' ? index : 0;
}
