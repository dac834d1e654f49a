/** Lets time pass without faults. A limit on events that ends a wait early is noted. */
import { isAwaited, noteOutcome, run, stallCheckOf } from '../engine/index.ts';
import type { Invariant, World } from '../engine/index.ts';
import { PROGRESS } from './monitors/core-progress.ts';
import { progressOwed } from '../faults/index.ts';
import { wholePhaseUs } from './monitors/fault-free-phase.ts';
import { isCheckedInPhase } from './plan.ts';

/** Far more events than a small cluster has within a deadline. */
const MOST_EVENTS = 100_000;
/** The number of events between two looks at the monitors. */
const STRIDE = 32;
/** A monitor starts its deadline again if it finds a new leader or a recent request. */
const DEADLINES = 3.5;
/** A monitor may allow a little more than it has stated, as for a timeout that has doubled. */
const MARGIN = 1.25;

/** Runs until `untilUs`, or until `isDone`, which is polled. False if the limit came first. */
export function pass(world: World, untilUs: number, isDone: () => boolean): boolean {
  for (let events = 0; world.violation === null && !isDone(); events += STRIDE) {
    if (events >= MOST_EVENTS) return false;
    if (run(world, { untilUs, maxEvents: STRIDE }).reason !== 'events') break;
  }
  return true;
}

export function noteCut(world: World, invariant: string): void {
  noteOutcome(world, { invariant, outcome: 'cut', cause: 'check' });
}

/** The invariants that need only time to see progress or a stall. */
export function waitingChecks(invariants: readonly Invariant[]): Invariant[] {
  return invariants.filter((one) => isCheckedInPhase(one) && one.id !== PROGRESS);
}

/**
 * Waits for `leastUs`, or less if all these checks have seen progress. With `outlasts`, it goes on
 * while one is open whose deadline may still come, or that check could never fail. Returns false if
 * the limit came first.
 */
export function awaitAnswers(
  world: World,
  invariants: readonly Invariant[],
  leastUs: number,
  outlasts: boolean,
): boolean {
  const checks = waitingChecks(invariants);
  const wholeUs = wholePhaseUs({ ...world.config, invariants });
  const haveAnswered = (): boolean => {
    if (wholeUs > 0 || checks.length === 0) return false;
    const { unjudged } = world;
    return !checks.some(({ id }) => unjudged.includes(id));
  };
  const untilUs = world.now + Math.max(leastUs, wholeUs);
  if (!pass(world, untilUs, haveAnswered)) return noteCuts(world, checks);
  for (const check of outlasts ? checks : []) {
    const hasAnswered = (): boolean =>
      !world.unjudged.includes(check.id) || isExcused(world, check);
    const lastUs = lastChanceOf(world, check);
    if (lastUs > world.now && !pass(world, lastUs, hasAnswered)) return noteCuts(world, checks);
  }
  return true;
}

/** Goes on with a run that has met its own limit, while one of its checks has no answer. */
export function awaitOpenChecks(world: World, untilUs: number): void {
  const checks = waitingChecks(world.config.invariants);
  const haveAnswered = (): boolean => !checks.some(({ id }) => isAwaited(world, id));
  if (!pass(world, untilUs, haveAnswered)) noteCuts(world, checks);
}

function isExcused({ excused }: World, { id }: Invariant): boolean {
  return excused?.includes(id) === true;
}

/** The latest time at which the check may report a stall. 0 if no progress is owed. */
function lastChanceOf(world: World, check: Invariant): number {
  const owed = progressOwed(world, check);
  if ('excuse' in owed) return 0;
  const deadlines = check.deadlineMs === undefined ? 1 : DEADLINES;
  return world.lastFaultAt + Math.ceil(deadlines * (owed.deadlineUs - world.lastFaultAt));
}

/** A time by which every monitor that is waiting now has passed its first deadline. */
export function nextDeadlineIn(world: World): number {
  const waitsUs = waitingChecks(world.config.invariants).map((check) => {
    const owed = progressOwed(world, check);
    return 'excuse' in owed ? 0 : owed.deadlineUs - world.lastFaultAt;
  });
  return world.now + Math.ceil(MARGIN * Math.max(0, ...waitsUs));
}

/** Notes the checks that had no answer yet, and whose deadline was still to come. */
function noteCuts(world: World, invariants: readonly Invariant[]): false {
  for (const check of waitingChecks(invariants)) {
    const isOpen = stallCheckOf(world.config, check.id) !== null && isAwaited(world, check.id);
    if (isOpen && world.now < lastChanceOf(world, check)) noteCut(world, check.id);
  }
  return false;
}
