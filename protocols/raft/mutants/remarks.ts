/** Remarks shared by several mutants. Each explains why a stricter invariant fires first. */

/** For bugs that `raft/match-on-disk` catches before a committed entry is lost. */
export const missingCopy =
  'The invariant fires as soon as a leader counts a copy that is not on disk. Data loss would ' +
  'come later.';

/** For bugs that `raft/lasting-vote` catches before a term has two leaders. */
export const forgottenVote =
  'The invariant fires as soon as a vote disappears from disk. A second vote would come later, ' +
  'if at all.';

/** For bugs that `raft/leader-completeness` catches before a term has two leaders. */
export const electedByTooFew =
  'A leader elected by too few voters lacks committed entries. That is detected before a ' +
  'second leader wins the same term.';
