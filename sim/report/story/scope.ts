/** Decides how many steps of a protocol's run are recorded, and whether they tell its failure. */
import type { World } from '../../engine/index.ts';
import { isHang, type Scope } from './steps/index.ts';

/** A longer run has not been shrunk, so its overview stands for its steps. */
const MOST_STEPS = 1000;
/** Only steps show which of many lies has led to a failure. */
const MOST_STEPS_WITH_LIES = 20_000;

/** A user's code is never played again, so each of its passes would pay for further steps. */
export function stepsToRecord(mayLie: boolean, isUsers: boolean): number {
  return mayLie && !isUsers ? MOST_STEPS_WITH_LIES : MOST_STEPS;
}

interface Course {
  /** The result of `stepsToRecord`. */
  readonly mostSteps: number;
  readonly hasRandomLies: boolean;
  readonly isShrunk: boolean;
  /** The event of the last fault, or -1. The requests of a check are no faults. */
  readonly lastFault: number;
}

/** The steps that tell the run's failure. Null if it has passed, or if its overview tells it. */
export function scopeOf(world: World, course: Course): Scope | null {
  const { violation } = world;
  const { mostSteps, hasRandomLies, isShrunk, lastFault } = course;
  if (violation === null) return null;
  const hangs = isHang(world);
  const events = hasRandomLies && !hangs ? mostSteps : MOST_STEPS;
  // A hang only repeats itself after its last fault, so its beginning is enough.
  const isCovered = violation.event < events || (hangs && lastFault < MOST_STEPS);
  return isCovered ? { events, hasRandomLies, isShrunk } : null;
}
