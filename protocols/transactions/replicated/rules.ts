/** The rules of two-phase commit whose logs are replicated; a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { withCommit } from './record.ts';

export const replicatedRules = {
  /**
   * A commit is remembered until all its votes are gone from their rows, since others may ask until
   * then (Mohan, Lindsay and Obermarck 1986, §3: until all have acknowledged).
   */
  commits: withCommit,

  /** The same: once all its votes are gone, a commit is dropped from the record. */
  forgetsCommits: true,

  /**
   * A swap that is repeated after its session has expired is executed again, and fails on its own
   * effect. So a coordinator looks at what the swap has found.
   */
  recognizesOwnSwap: true,

  /**
   * A row names the attempt that last overwrote it. So it never returns to an earlier state, and a
   * late copy of a swap cannot lock it again.
   */
  namesWriter: true,

  /** A request is executed only if its client's record has no commit of it. */
  consultsRecord: true,

  /** Rows are read one by one, so a transaction over several locks them, even if it only reads. */
  locksReads: true,

  /** A transaction that has met locks more than `patience` times aborts an undecided holder. */
  isOutOfPatience: (meets: number, patience: number): boolean => meets > patience,

  /** A request goes to each member in turn, because some may never learn who leads. */
  asksEveryMember: true,
} satisfies Record<string, unknown>;

export type PaperRules = RulesOf<typeof replicatedRules>;
