/** Last writer wins: the version with the later timestamp is kept (Thomas, TODS 1979). */
import type { NodeId, Plain } from '../../sim/engine/index.ts';

/** A value with its writer and the writer's timestamp. */
export interface TimestampedValue<Value extends Plain = Plain> {
  readonly value: Value;
  readonly timestamp: number;
  readonly node?: NodeId;
}

/**
 * Returns the winning version. Ties go to the greater writer name, then to the greater value text,
 * so the merge is commutative, associative and idempotent. The other version is lost even if it was
 * really written later, so a clock that is ahead keeps winning.
 */
export function resolveConflictLww<Value extends Plain>(
  one: TimestampedValue<Value>,
  other: TimestampedValue<Value>,
): TimestampedValue<Value> {
  return compareVersions(one, other) >= 0 ? one : other;
}

/** Positive if the first version wins, negative if the second does, and 0 if they are equal. */
function compareVersions(one: TimestampedValue, other: TimestampedValue): number {
  return (
    one.timestamp - other.timestamp ||
    compareText(one.node ?? '', other.node ?? '') ||
    compareText(JSON.stringify(one.value), JSON.stringify(other.value))
  );
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
