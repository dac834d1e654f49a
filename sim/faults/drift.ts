/** How wrong the clocks of a protocol may be. */
import type { World } from '../engine/index.ts';

/** A world or its configuration. */
type Leaning = Pick<World, 'protocol' | 'options'>;

/**
 * The drift that a search may inject, in parts per million. Null if the protocol's safety does not
 * depend on clocks.
 */
export function driftBoundOf({ protocol, options }: Leaning): number | null {
  return protocol.driftBoundPpm?.(options) ?? null;
}

/** Longer than any check of progress, so that no clock catches up with its earlier readings. */
export const FAR_STEP_US = 60_000_000;
