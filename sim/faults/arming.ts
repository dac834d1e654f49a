/** Some faults wait for a file call or a request. Only their hits count as faults. */
import type { FaultAction, World } from '../engine/index.ts';
import { hasHitRequest } from './effects/error-replies.ts';
import { lacksItsCall } from './effects/failpoints.ts';
import type { FailpointFault } from './failpoint.ts';

/** Whether it only begins such a wait. */
export const isArming = ({ kind, hit }: FaultAction): boolean =>
  (kind === 'failpoint' || kind === 'error-reply') && hit === undefined;

/** Whether it has waited for something that had to come, and has not. */
export function isUnreached(world: World, done: FaultAction): boolean {
  if (!isArming(done)) return false;
  if (done.kind === 'error-reply') return !hasHitRequest(world, done);
  return lacksItsCall(world, done as FailpointFault);
}
