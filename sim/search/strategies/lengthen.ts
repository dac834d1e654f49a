/** Lengthens a run for the checks that still wait at its end. */
import {
  FINAL_CHECK,
  noteOutcome,
  waitsForProgress,
  type Invariant,
  type World,
} from '../../engine/index.ts';
import { needsWholePhase } from '../../progress/index.ts';
import type { Playing, Repeater, Run } from './player.ts';

/** Behind a rate limit, `service/recovery` doubles its wait at each end of the run. */
const ROUNDS = 6;
/** Most leases end early, so a run that has to start again first gets this share of its wait. */
const FIRST_SHARE = 1 / 4;

/** By check of progress: the time until which it waits, if that is later than `afterUs`. */
export function waitsIn(world: World, afterUs = world.now): Map<string, number> {
  const waits = new Map<string, number>();
  for (const { id, monitor } of world.watchers) {
    if (id === FINAL_CHECK || world.config.checkedUntil?.[id] !== undefined) continue;
    const untilUs = monitor.overtimeUntil?.(world) ?? 0;
    if (untilUs > afterUs) waits.set(id, untilUs);
  }
  return waits;
}

/** Whether the checks of this world say until when they wait, as those of programs do. */
export function statesWaits({ watchers }: World): boolean {
  return watchers.some(({ monitor }) => monitor.overtimeUntil !== undefined);
}

/** Whether a liveness invariant has seen no progress, and may have a later deadline. */
export function awaitsWholePhase(world: World): boolean {
  return awaitingWholePhase(world).length > 0;
}

function awaitingWholePhase(world: World): Invariant[] {
  const open = world.violation === null ? world.config.invariants.filter(needsWholePhase) : [];
  return open.filter(({ id }) => world.unjudged.includes(id));
}

/** The same faults, followed by a fault-free phase for the invariants that state no wait. */
export function* withWholePhase(player: Repeater, run: Run): Playing {
  const { durationUs, wholePhaseUs, maxEvents } = player.usual;
  const open = awaitingWholePhase(run.world);
  // Loss lengthens every deadline, so it lengthens the phase too.
  const { lossFactor } = run.world.network;
  const phaseEndUs = durationUs + wholePhaseUs * (Number.isFinite(lossFactor) ? lossFactor : 1);
  const hasHadPhase = run.timeline.durationUs > phaseEndUs - wholePhaseUs;
  if (open.length === 0 || hasHadPhase) return run;
  const long = yield* player.fixed({ ...run.timeline, durationUs: phaseEndUs });
  if (long.violation !== null || long.events < maxEvents) return long;
  for (const { id } of open.filter((one) => long.world.unjudged.includes(one.id))) {
    noteOutcome(run.world, { invariant: id, outcome: 'cut', cause: 'run' });
  }
  return run;
}

/**
 * The same faults, in a run that lasts until `leastUs` and until no check waits any more. A check
 * that fails before its wait is over gets the rest of it. `run` is used up.
 */
export function* lengthen(player: Repeater, run: Run, leastUs: number): Playing {
  let last = run;
  let before = new Map<string, number>();
  for (let round = 0; round < ROUNDS; round++) {
    const { world, violation, timeline } = last;
    const { now, readyAt } = world;
    const all = waitsIn(world);
    const waits = [...all].filter(([id, us]) => {
      if (violation !== null) return id === violation.invariant && waitsForProgress(world, id);
      // A later time is that of another call, and slow calls may follow each other for ever.
      const beforeUs = before.get(id) ?? 0;
      return us <= beforeUs || beforeUs <= now;
    });
    before = all;
    const fixedUs = round === 0 ? leastUs : 0;
    const waitUs = Math.max(now, ...waits.map(([, us]) => us)) - now;
    // Clients that have stopped cannot start again, and a violation cannot be taken back.
    const startsAgain = violation !== null || world.config.quietUs !== undefined;
    const share = startsAgain && round === 0 ? FIRST_SHARE : 1;
    const untilUs = Math.max(fixedUs, now + share * waitUs);
    if (untilUs <= now) break;
    const durationUs = Math.max(timeline.durationUs, 1000 * Math.ceil((untilUs - readyAt) / 1000));
    const isSettled = (later: World): boolean => {
      if (fixedUs > now) return false;
      const left = waitsIn(later, now);
      return waits.every(([id, us]) => (left.get(id) ?? Infinity) > us);
    };
    const next = yield* startsAgain
      ? player.fixed({ ...timeline, durationUs })
      : player.resume(last, durationUs, isSettled);
    // A run that has started again and met its limit of events has judged nothing.
    if (next.world.now < untilUs) return startsAgain && next.violation === null ? last : next;
    last = next;
  }
  return last;
}
