/** The rules of two-phase commit whose logs are replicated; a mutant replaces one. */
import type { RulesOf } from '../../common/index.ts';
import { withCommit } from './record.ts';

export const replicatedRules = {
  /**
   * Whoever ends another transaction writes so into its record first: the coordinator may be about
   * to commit it. (Gray and Lamport 2006, §4: the outcome is what the acceptors have chosen.)
   */
  recoveryDecides: true,

  /**
   * What is committed is remembered until nobody can ask for it any more: until all votes are gone
   * from their rows. (Mohan, Lindsay and Obermarck 1986, §3: until all have acknowledged.)
   */
  commits: withCommit,
} satisfies Record<string, unknown>;

export type ReplicatedRules = RulesOf<typeof replicatedRules>;
