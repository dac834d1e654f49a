/** A scenario whose `invariants` Schism has shortened, so that it shows one failure. */
import { tryChanged, type Subject } from '../load/run/index.ts';
import { setting } from '../scenario/index.ts';

/**
 * Skips the defaults that the list leaves out. Otherwise a strict test of the saved scenario would
 * be inconclusive once its bug is fixed.
 */
export function skippingUnlisted(narrowed: Subject): Subject {
  const { strict, skip = [] } = narrowed.scenario;
  if (!strict) return narrowed;
  const ids = narrowed.prepare('1').world.unlisted?.map(({ id }) => id) ?? [];
  if (ids.length === 0) return narrowed;
  return tryChanged(narrowed, setting({ skip: [...skip, ...ids] })) ?? narrowed;
}
