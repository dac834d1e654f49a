/** Names the setting that may explain why a request has taken effect twice. */
import type { Invariant, Violation, WorldView } from '../../engine/index.ts';

/** A check of the history, whose failure also says if a retry has outlasted its session. */
export function tellingOfExpiry(invariant: Invariant): Invariant {
  const { id } = invariant;
  if (!id.startsWith('history/')) return invariant;
  const review = (world: WorldView, violation: Violation): Violation =>
    violation.invariant === id ? withExpiry(world, violation) : violation;
  return Object.assign({}, invariant, { review });
}

function withExpiry({ options }: WorldView, violation: Violation): Violation {
  const { deduplicate, dedupWindowMs } = Object(options) as Record<string, unknown>;
  if (deduplicate !== true || typeof dedupWindowMs !== 'number') return violation;
  const slow = violation.operations?.find(
    ({ invokedAt, completedAt }) =>
      (completedAt ?? violation.at) - invokedAt >= 1000 * dedupWindowMs,
  );
  if (slow === undefined) return violation;
  const text =
    `an operation of ${slow.client} has lasted longer than a session, so a retry may take ` +
    `effect twice; raise retry.idempotency.dedup_window_seconds, which is ${dedupWindowMs / 1000}`;
  return { ...violation, facts: [{ text }, ...violation.facts] };
}
