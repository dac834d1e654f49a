/** Summarizes leadership and progress, so that a run wastes few events on hopeless actions. */
import type { Observation, World } from '../../engine/index.ts';
import { observationOf } from '../observation.ts';

export interface Leadership {
  /** The leader of the latest epoch that has one, or -1. */
  readonly leader: number;
  /** The nodes that are not isolated need a leader and have none. */
  readonly lacksLeader: boolean;
  /** Changes with a new leader or a new decision. */
  readonly progress: number;
}

/** Whether the node shows that its protocol elects leaders. Without roles, each is a `node`. */
export function needsLeader({ log, quorum, electorates, role }: Observation): boolean {
  return log !== null || quorum !== undefined || (electorates !== undefined && role !== 'node');
}

export function leadershipOf(world: World, isolated: ReadonlySet<number>): Leadership {
  let leader = -1;
  let epoch = -1;
  let decided = 0;
  let isNeeded = false;
  let isThere = false;
  for (const { index } of world.nodes) {
    const seen = observationOf(world, index);
    if (seen === null) continue;
    decided = Math.max(decided, seen.decided);
    isNeeded ||= needsLeader(seen);
    isThere ||= seen.leads && !isolated.has(index);
    if (seen.leads && seen.epoch > epoch) {
      leader = index;
      epoch = seen.epoch;
    }
  }
  return { leader, lacksLeader: isNeeded && !isThere, progress: epoch + decided };
}
