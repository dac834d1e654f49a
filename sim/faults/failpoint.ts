/** A fault that waits for a file call of a program. */
import type { Failpoint, FileCallName } from '../engine/index.ts';

export type FailpointFault = {
  readonly kind: 'failpoint';
  readonly nodes: readonly string[];
  readonly before: FileCallName;
  readonly file: string;
  readonly nth: number;
  readonly effect: Failpoint['effect'];
  readonly withinUs?: number;
  /** Counts from the hit. */
  readonly forUs?: number;
  /** In the event of a hit: the path. A kill or crash at a failpoint has this and `before` too. */
  readonly hit?: string;
};

/** The kind in a fault model that allows an effect. */
export const kindOfEffect = { kill: 'kill', crash: 'crash', stall: 'disk', fail: 'disk' } as const;

/** ` before it writes /data/term`, for a kill or crash at a failpoint. */
export function placeText(fault: object): string {
  const { before, hit } = fault as Partial<FailpointFault>;
  return hit === undefined ? '' : ` before it ${before}s ${hit}`;
}
