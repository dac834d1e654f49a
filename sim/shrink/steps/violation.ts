/** What a shrink must keep. */
import { isFormerKey, legacyKindOf, type Violation } from '../../engine/index.ts';

/** Whether two violations have one identity, and `known` accepts both or neither. */
export function isSameKind(a: Violation, b: Violation): boolean {
  if (a.invariant !== b.invariant || a.isKnown !== b.isKnown) return false;
  // A violation without a key comes from the trace of an earlier release.
  if (a.key === undefined || b.key === undefined) return legacyKindOf(a) === legacyKindOf(b);
  return a.key === b.key || isFormerKey(a, b) || isFormerKey(b, a);
}
