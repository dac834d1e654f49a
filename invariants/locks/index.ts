/** `consensus/locks`: the rule that keeps Tendermint and HotStuff safe across views. */
import type { Invariant } from '../../sim/engine/index.ts';
import type { VoteSource } from '../voting/index.ts';
import { LockMonitor, LOCKS, type HintsFor } from './monitor.ts';

export { LOCK_FIELDS } from './fields.ts';

export const locks = {
  id: LOCKS,
  kind: 'always',
  title: 'a locked replica votes against its lock only after a later quorum',
  source:
    'Buchman, Kwon and Milosevic, The latest gossip on BFT consensus, Algorithm 1; ' +
    'Yin et al., HotStuff, safeNode',
  correctOnly: true,
} as const;

export function locksOf(source: VoteSource, hintsFor: HintsFor): Invariant {
  return { ...locks, create: () => new LockMonitor(source, hintsFor) };
}
