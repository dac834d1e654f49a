/** The rules of range partitioning, and those that replication adds; a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { rules as rangeRules } from '../ranges/rules.ts';

export const paperRules = {
  ...rangeRules,

  /** That a range has stopped serving is replicated state, so the next leader knows it. */
  replicatesFreeze: true,

  /** Raft §8: a leader may have been deposed, so it does not answer reads from its own copy. */
  logsReads: true,
} satisfies Record<string, unknown>;

export type ReplicatedRules = RulesOf<typeof paperRules>;
