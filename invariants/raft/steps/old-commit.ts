/** Judges a leader's commit of an entry of an earlier term, for any implementation. */
import type { Log } from '../../../protocols/common/index.ts';
import type { Finding } from '../../../sim/engine/index.ts';
import { aboutEntry } from '../facts.ts';
import type { Entry, Server } from '../server.ts';
import { blocks, type Electorates } from './voters.ts';

/** A leader that is the first to commit up to its `commitIndex`. */
export interface Commit {
  readonly name: string;
  readonly event: number;
  readonly state: Server;
  readonly electorates: Electorates;
}

/** Whether a voter is known to have lacked an entry at the time of the commit. */
type Lacks = (voter: string, index: number, term: number) => boolean;

export function endsInEarlierTerm({ log, commitIndex, currentTerm }: Server): boolean {
  const term = log.termAt(commitIndex);
  return term > 0 && term < currentTerm;
}

/** A compacted entry is in the snapshot. */
export function hasEntry(log: Log<Entry>, index: number, term: number): boolean {
  return index < log.baseIndex || log.termAt(index) === term;
}

/**
 * Two such commits are right. No leader can overwrite an entry that all voters hold (§5.4.2). And a
 * leader may advance step by step towards an entry of its own term that a majority holds.
 */
export function wrongOldCommit(commit: Commit, lacks: Lacks): Finding | null {
  const { name, event, state, electorates } = commit;
  const { log, commitIndex: index, currentTerm } = state;
  const term = log.termAt(index);
  const without = electorates.flat().find((voter) => lacks(voter, index, term));
  if (without === undefined || mayHaveOwnEntryCommitted(commit, lacks)) return null;
  const text = `${name}, leader of term ${currentTerm}, committed index ${index} of term ${term}`;
  return {
    message: `${text} before a majority held an entry of term ${currentTerm}`,
    facts: aboutEntry(index, [
      { text, node: name, event },
      { text: `${without} did not have that entry`, node: without },
    ]),
  };
}

function mayHaveOwnEntryCommitted({ state, electorates }: Commit, lacks: Lacks): boolean {
  const { log, commitIndex, currentTerm } = state;
  let first = commitIndex + 1;
  while (first <= log.lastIndex && log.termAt(first) < currentTerm) first++;
  return !electorates.some((voters) =>
    blocks(voters.filter((voter) => lacks(voter, first, currentTerm)).length, voters),
  );
}
