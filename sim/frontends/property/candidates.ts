/** The shorter schedules that stand in for a counterexample. */
import * as fc from 'fast-check';
import { aside } from '../../engine/index.ts';
import { limitsLateness } from '../../shrink/index.ts';
import { needsTime } from '../../play/index.ts';
import { warn } from './evidence.ts';
import { belongingTo, blamedIn, failingRun, runContextOf } from './holds.ts';
import { Schedule, scheduleOf } from './schedule.ts';
import { limitsOf, type ShrinkLimits } from './shrink-limits.ts';

/** 'shrunk' marks a value that Schism's own shrinker has already minimized. */
export type Context = 'shrunk' | undefined;

function warnOfShrinker(error: unknown): void {
  warn(`the shrinker failed with ${String(error)}`);
}

/** An error from here would make fast-check lose its counterexample. */
export function shortestOf(run: Schedule, limits: ShrinkLimits): Schedule | null {
  return aside(() => {
    const failure = run.caught();
    const shortest = failure && scheduleOf(run.minimized ?? limits.minimize(failure, run));
    return shortest && belongingTo(runContextOf(run).written, shortest);
  }, warnOfShrinker);
}

export function* candidatesOf(value: Schedule): Generator<fc.Value<Schedule>> {
  const limits = limitsOf(value);
  const run = blamedIn(value);
  const shortest = shortestOf(run, limits);
  if (shortest !== null) {
    // fast-check follows a `path` without calling the predicate, so the invariant is not known yet.
    if (runContextOf(value).blamed === undefined) {
      runContextOf(shortest).others = (invariant) => {
        const failing = failingRun(value, invariant);
        return failing === null ? [] : [shortestOf(failing, limits) ?? failing];
      };
    }
    yield new fc.Value(shortest, 'shrunk' satisfies Context);
  }
  if (!canLoseSteps(run)) return;
  const { steps } = run;
  for (let size = steps.length >> 1; size >= 1; size >>= 1) {
    for (let end = steps.length; end > 0; end -= size) {
      if (!limits.allowsCandidate(run)) return;
      const rest = [...steps.slice(0, Math.max(0, end - size)), ...steps.slice(end)];
      const candidate = new Schedule(run.subject, run.seed, { steps: rest }, run.variant);
      limits.share(candidate);
      yield new fc.Value(belongingTo(runContextOf(run).written, candidate), undefined);
    }
  }
}

function canLoseSteps(run: Schedule): boolean {
  // Removing events from a run delays them, which a fault model or a protocol may not allow.
  if (limitsLateness(run.subject)) return false;
  // No time passes after the steps of a candidate, so none could stall.
  const failure = run.caught();
  return failure === null || !needsTime(failure);
}
