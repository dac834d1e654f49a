/** Some faults wait for a file call or a request. Only their hits count as faults. */
import type { FaultAction } from '../engine/index.ts';

/** Whether it only begins such a wait. */
export const isArming = ({ kind, hit }: FaultAction): boolean =>
  (kind === 'failpoint' || kind === 'error-reply') && hit === undefined;
