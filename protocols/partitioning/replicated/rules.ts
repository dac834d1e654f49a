/** The rules that replication adds to range partitioning; a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';

export const paperRules = {
  /** That a range has stopped serving is replicated state, so the next leader knows it. */
  replicatesFreeze: true,

  /** Raft §8: a leader may have been deposed, so it does not answer reads from its own copy. */
  logsReads: true,

  /** MIT 6.5840, lab 5: client sessions move with a range, so the next owner knows retries. */
  movesSessions: true,
} satisfies Record<string, unknown>;

export type ReplicatedRules = RulesOf<typeof paperRules>;
