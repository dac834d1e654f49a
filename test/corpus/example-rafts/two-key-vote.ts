/** A Raft that stores its last vote as two keys: the term, and the candidate. */
import type { RightClass } from '../right-class.ts';
import { exampleWith, raft } from './base.ts';

export const TWO_KEY_VOTE_RAFT: RightClass = {
  ...exampleWith(
    raft.replace(
      'term: number;\n  votedFor: string | null;',
      `term: number;
      voteTerm: number;
      candidate: string | null;

      get votedFor() {
        return this.voteTerm === this.term ? this.candidate : null;
      }

      #storeVote(candidate) {
        this.voteTerm = this.term;
        this.candidate = candidate;
        this.#save();
      }`,
    ),
    raft.replace(
      'this.votedFor = saved?.votedFor ?? null;',
      'this.voteTerm = saved?.voteTerm ?? 0;\nthis.candidate = saved?.candidate ?? null;',
    ),
    raft.replace('this.votedFor = null;', ''),
    raft.replace('this.votedFor = id;\n    this.#save();', 'this.#save();\nthis.#storeVote(id);'),
    raft.replace('this.votedFor = from;\n    this.#save();', 'this.#storeVote(from);'),
    // It repeats a vote without comparing the logs again.
    raft.after(
      'lastTerm }: RequestVote): void {',
      "if (this.votedFor === from) return this.#send(from, { type: 'Vote' });",
    ),
    raft.replace('const { term, votedFor, log,', 'const { term, voteTerm, candidate, log,'),
    raft.replace('save({ term, votedFor, log,', 'save({ term, voteTerm, candidate, log,'),
  ),
  bugs: {
    // hashicorp/raft 661. A crash between two writes pairs the new term with the old candidate.
    'restart-invents-a-vote': {
      edits: [raft.after('this.voteTerm = this.term;', 'this.#save();')],
    },
  },
};
