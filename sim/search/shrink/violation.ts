/** Two violations are of the same kind if their invariant and kind of witness are equal. */
import type { Plain, Violation } from '../../engine/index.ts';

export function isSameKind(a: Violation, b: Violation): boolean {
  return a.invariant === b.invariant && kindOf(a.witness) === kindOf(b.witness);
}

/**
 * A string is itself the kind ("missing", "different"). For other values only the shape counts,
 * because nodes, positions and times change during shrinking.
 */
function kindOf(witness: Plain | undefined): string {
  if (typeof witness === 'string') return witness;
  if (typeof witness !== 'object' || witness === null) return typeof witness;
  if (Array.isArray(witness)) return 'list';
  return Object.keys(witness)
    .toSorted((a, b) => (a < b ? -1 : 1))
    .join();
}
