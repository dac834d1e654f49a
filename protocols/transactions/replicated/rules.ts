/** The rules of two-phase commit whose logs are replicated; a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { withCommit } from './record.ts';

export const replicatedRules = {
  /**
   * To abort another transaction, first write the abort into its record, because its coordinator
   * may be about to commit (Gray and Lamport 2006, §4: the outcome is what the acceptors choose).
   */
  recoveryDecides: true,

  /**
   * A commit is remembered until all its votes are gone from their rows, since others may ask until
   * then (Mohan, Lindsay and Obermarck 1986, §3: until all have acknowledged).
   */
  commits: withCommit,
} satisfies Record<string, unknown>;

export type ReplicatedRules = RulesOf<typeof replicatedRules>;
