/** The two checks of a class's progress. They differ only in how many members must decide. */
import type { World } from '../../engine/index.ts';

export const MEMBER_PROGRESS = 'liveness/every-member-decides';
export const CLUSTER_PROGRESS = 'liveness/cluster-decides';

export function isMemberCheck(id: string): boolean {
  return id === MEMBER_PROGRESS || id === CLUSTER_PROGRESS;
}

/** Whether the test names one of the checks. */
export function namesMemberProgress({ config }: World): boolean {
  return config.invariants.some(({ id }) => isMemberCheck(id));
}
