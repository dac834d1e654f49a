/** The checks of a class's progress. They differ in how many members must decide, and when. */
import type { World } from '../../engine/index.ts';

export const MEMBER_PROGRESS = 'liveness/every-member-decides';
export const CLUSTER_PROGRESS = 'liveness/cluster-decides';
export const PROGRESS_AFTER_LIES = 'liveness/decides-after-lies';

export function isMemberCheck(id: string): boolean {
  return id === MEMBER_PROGRESS || isClusterCheck(id);
}

/** Such a check lets some members wait, as those of PBFT may. */
export function isClusterCheck(id: string): boolean {
  return id === CLUSTER_PROGRESS || id === PROGRESS_AFTER_LIES;
}

export function hasMemberCheck({ config }: World): boolean {
  return config.invariants.some(({ id }) => isMemberCheck(id));
}

export function checksProgressAfterLies({ config }: World): boolean {
  return config.invariants.some(({ id }) => id === PROGRESS_AFTER_LIES);
}
