/** A run as one value: all that `play` needs to make it again. */
import { endingIn, isEventual, type Violation } from '../engine/index.ts';
import type { Subject } from '../load/run/index.ts';
import type { StallCheck } from '../progress/index.ts';
import type { RunTimeline } from '../search/index.ts';
import type { Variant } from '../shrink/steps/index.ts';
import type { Step } from '../trace/index.ts';
import { begin } from './begin.ts';

/** With neither `timeline` nor `steps`, it is the run that the scenario has for the seed. */
export interface Run {
  readonly subject: Subject;
  /** The seed of its world. */
  readonly seed: string;
  /** Set if the subject, the seed and this timeline are enough to reproduce the run. */
  readonly timeline?: RunTimeline;
  /** All of its events, those of the scenario's schedule included. */
  readonly steps?: readonly Step[];
  /** The check of progress that follows the steps; see `withStallCheck`. */
  readonly check?: StallCheck;
  /** Set once it is known to fail. */
  readonly violation?: Violation;
  /** True if the violation appears only in the checks at the end of the run. */
  readonly atEnd?: boolean;
  /** Only in a candidate of a shrink: its programs get this long to recover. */
  readonly shortWaitUs?: number | undefined;
  /** How the world is simplified compared with the subject. Absent if it is not. */
  readonly variant?: Variant;
  /** Its events happened when they were due, and so must those of every candidate. */
  readonly isPunctual?: boolean;
}

/** A run that has been played to its violation. */
export interface Failure extends Run {
  readonly steps: readonly Step[];
  readonly violation: Violation;
  readonly atEnd: boolean;
  /** The shrinker found no way to do without behaviour that Linux rarely shows. */
  readonly hasRare?: boolean;
}

/** Whether the violation depends on elapsed time, as a liveness violation does. */
export function needsTime({
  subject,
  seed,
  violation: { invariant },
}: Run & Pick<Failure, 'violation'>): boolean {
  const { world } = begin(subject, seed);
  const known = world.config.invariants.find(({ id }) => id === invariant);
  return isEventual(known ?? { id: invariant }) || endingIn(world).includes(invariant);
}
