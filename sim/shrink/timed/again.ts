/**
 * Searches other seeds for the same failure, without faults and in less time. A race that needs no
 * fault may still need one with its own seed, because the fault shifts the requests that collide.
 */
import { FINAL_CHECK, type Work } from '../../engine/index.ts';
import { nodeKindOf } from '../../scenario/index.ts';
import { needsTime, type Failure } from '../../play/index.ts';
import { SHORT_ENOUGH } from '../any-order.ts';
import { onLinux, withMachine } from './machine.ts';
import { Patience } from '../loop/index.ts';
import type { Replayer } from './replayer.ts';

const SHORTEST_US = 250_000;
/** Tried with each duration. */
const SEEDS = 8;
/** All tries together have at most this many times the events of the run that was found. */
const RUNS = 8;
/** This many seeds are tried however costly their runs are. */
const MAX_FAILED_SEEDS = 2;

/** Null if no other run is better. `longest` is the number of events that were found. */
export function* searchAgain(
  best: Failure,
  longest: number,
  replayer: Replayer,
): Work<Failure | null> {
  const { subject, seed, timeline, violation, steps } = best;
  const { machine, requests } = nodeKindOf(subject);
  const plan = machine?.(subject.scenario, seed);
  // Planned requests and calls belong to their seed.
  const { calls, kept_requests: kept } = subject.scenario;
  const isPlanned = (requests ?? calls ?? kept) !== undefined;
  if (timeline === undefined || plan === undefined || isPlanned) return null;
  if (needsTime(best) && violation.invariant !== FINAL_CHECK) return null;
  const hasFaults = timeline.faults.length > 0;
  if (!hasFaults && steps.length <= SHORT_ENOUGH) return null;
  const most = hasFaults ? longest : steps.length - 1;
  const last = replayer.events + RUNS * longest;
  const pinned = withMachine(subject, plan.linux === false ? plan : onLinux(plan));
  const patience = new Patience(replayer, MAX_FAILED_SEEDS);
  let tries = 0;
  for (let us = SHORTEST_US; us < 4 * timeline.durationUs; us *= 4) {
    const durationUs = Math.min(us, timeline.durationUs);
    for (let i = 0; i < SEEDS; i++) {
      if (replayer.events >= last || replayer.mustStop() || replayer.givesUp(patience)) return null;
      const other = { ...best, subject: pinned, seed: `${seed}+${++tries}` };
      const candidate = { ...other, timeline: { faults: [], durationUs } };
      const spent = replayer.events;
      const world = yield* replayer.fails(candidate, { like: violation.message });
      // If a final check fails in the very first try, it may only be missing the later requests.
      if (world !== null && i === 0 && violation.invariant === FINAL_CHECK) break;
      if (world !== null && world.counters.events <= most) return candidate;
      // Runs of this duration are already longer than the best.
      if (!hasFaults && replayer.events - spent > 2 * most) return null;
    }
  }
  return null;
}
