/** Plays the runs of one scenario and seed that `concludeGiven` asks for. */
import { playNoting } from '../../play/index.ts';
import { FINAL_CHECK, timed, workOf, type Work, type World } from '../../engine/index.ts';
import { wholePhaseUs } from '../../progress/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { runsOfErrors, runUntil, StepNotes } from '../../search/index.ts';
import type { PlayedTimeline, Playing, Repeater, RunTimeline } from '../../search/index.ts';
import { dueAtDuration, usualRunOf } from './usual-run.ts';

export class TimelinePlayer implements Repeater {
  readonly usual: Repeater['usual'];
  /** Of all that it has played. */
  work = 0;
  /** The steps of each world in which it may go on. */
  readonly notes = new WeakMap<World, StepNotes>();
  private readonly subject: Subject;
  private readonly seed: string;
  private readonly interrupted: () => boolean;

  constructor(subject: Subject, seed: string, interrupted: () => boolean) {
    const { world } = subject.prepare(seed);
    const { durationUs } = usualRunOf(subject);
    this.usual = {
      durationUs,
      dueAtDuration: dueAtDuration(subject, world.invariants),
      wholePhaseUs: wholePhaseUs({ ...world, lastsUs: durationUs }),
      maxEvents: subject.scenario.max_events,
    };
    this.subject = subject;
    this.seed = seed;
    this.interrupted = interrupted;
  }

  /** The run of `timeline` that has ended as `world`. */
  runOf(world: World, timeline: RunTimeline): PlayedTimeline {
    const { violation, counters } = world;
    const again: PlayedTimeline['again'] = (watch) => this.fixed(timeline, watch);
    return { world, violation, events: counters.events, worldSeed: this.seed, timeline, again };
  }

  *fixed(timeline: RunTimeline, watch?: (world: World) => void): Playing {
    const notes = new StepNotes();
    const { subject, seed, interrupted } = this;
    const observers = watch ? [{ begin: watch, afterEvent() {} }] : [];
    const playing = playNoting({ subject, seed, timeline }, { observers, interrupted }, notes);
    const { world } = yield* this.perform(playing, timeline);
    this.notes.set(world, notes);
    this.work += workOf(world);
    return this.runOf(world, timeline);
  }

  *resume(run: PlayedTimeline, durationUs: number, isSettled: (world: World) => boolean): Playing {
    const timeline = { ...run.timeline, durationUs };
    // A world without notes is the caller's, who may still report it.
    const world = this.notes.has(run.world) ? run.world : run.world.fork(timed);
    const workBefore = workOf(world);
    const mayStop = (later: World): boolean => isSettled(later) || this.interrupted();
    yield* this.perform(runUntil(world, durationUs, this.usual.maxEvents, mayStop), timeline);
    if (world.violation === null && world.unjudged.includes(FINAL_CHECK)) {
      // The caller runs the check during this pause.
      yield;
      world.finish();
    }
    this.work += workOf(world) - workBefore;
    return this.runOf(world, timeline);
  }

  /** Takes the slices of a run. An error gets its timeline, so that it can be judged too. */
  private *perform<Result>(slices: Iterator<unknown, Result>, timeline: RunTimeline): Work<Result> {
    try {
      for (let slice = slices.next(); ; slice = slices.next()) {
        yield;
        if (slice.done === true) return slice.value;
      }
    } catch (error) {
      if (error instanceof Error) runsOfErrors.set(error, { worldSeed: this.seed, timeline });
      throw error;
    }
  }
}
