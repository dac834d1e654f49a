/** One run as a value of a property: its schedule, by the names of its events, and its end. */
import * as fc from 'fast-check';
import type { Violation, World } from '../engine/index.ts';
import { historyOf, type ClientHistory } from '../history/index.ts';
import { describe, keepFailure, Notes, replayKept, variantWorld } from '../pipeline/index.ts';
import type { Failure, Kept, Minimized, RecordedRun, Saved } from '../pipeline/index.ts';
import type { Subject } from '../run/index.ts';
import { variantOf, type Variant } from '../shrink/index.ts';
import { followSteps, type Step } from '../trace/index.ts';

/** How the run ended, and, when somebody asks, its events. */
export interface Ended {
  readonly world: World;
  readonly violation: Violation | null;
  /** Executes the run once more to take its events down. */
  tell(): RecordedRun;
  /** Set when the run is the result of a shrink. */
  readonly minimized?: Minimized;
}

/**
 * A run of a subject. The outcome is computed once: by the search that made it, or, for a candidate
 * of shrinking, by following the steps when somebody asks.
 */
export class Schedule {
  readonly subject: Subject;
  /** The seed of its world. */
  readonly seed: string;
  private readonly given: readonly Step[] | null;
  private chosen: Variant | null;
  private known: Ended | null;
  private recorded: RecordedRun | null = null;

  /** Either what happened is known (`outcome`), or what is to be followed (`steps`). */
  constructor(
    subject: Subject,
    seed: string,
    from: { readonly outcome: Ended } | { readonly steps: readonly Step[] },
    variant: Variant | null = null,
  ) {
    this.subject = subject;
    this.seed = seed;
    this.chosen = variant;
    this.given = 'steps' in from ? from.steps : null;
    this.known = 'outcome' in from ? from.outcome : null;
  }

  /** What is simpler about its world than the scenario says. */
  get variant(): Variant {
    this.chosen ??= variantOf(this.subject.prepare(this.seed).world);
    return this.chosen;
  }

  /** The first violation of the run, or null. */
  get violation(): Violation | null {
    return this.outcome.violation;
  }

  /** The world at the end of the run: only to be looked at. */
  get world(): World {
    return this.outcome.world;
  }

  /** Its events by name, those of the scenario's schedule included. */
  get steps(): readonly Step[] {
    return this.record().steps;
  }

  /** What its clients did and saw. */
  get history(): ClientHistory {
    return historyOf(this.world);
  }

  /** Whether nothing is violated; with an id, whether that invariant is not. */
  holds(invariant?: string): boolean {
    const { violation } = this;
    return violation === null || (invariant !== undefined && violation.invariant !== invariant);
  }

  /** The run as something to shrink; null when nothing is violated. */
  caught(): (Failure & { readonly inTime: boolean }) | null {
    const { violation, subject, seed } = this;
    if (violation === null) return null;
    const { labels: _, ...recorded } = this.record();
    return { subject, seed, violation, inTime: false, ...recorded };
  }

  /** The scenario of this very run, and its trace; null when nothing is violated. */
  keep(): Kept | null {
    return describeSchedule(this)?.kept ?? null;
  }

  /** What a shrink made of it, if it comes from one. */
  get minimized(): Minimized | null {
    return this.known?.minimized ?? null;
  }

  /** The numbered steps, and what is violated by them. */
  toString(): string {
    const { violation } = this;
    const { labels } = this.record();
    const width = String(labels.length).length;
    const lines = labels.map((label, i) => `  ${String(i + 1).padStart(width)}. ${label}`);
    const end =
      violation === null ? 'nothing is violated' : `${violation.invariant}: ${violation.message}`;
    return `Schedule, world ${this.seed}\n${lines.join('\n')}\n  ${end}`;
  }

  [fc.toStringMethod](): string {
    return this.toString();
  }

  private get outcome(): Ended {
    this.known ??= follow(this.subject, this.seed, this.variant, this.given ?? []);
    return this.known;
  }

  private record(): RecordedRun {
    this.recorded ??= this.outcome.tell();
    return this.recorded;
  }
}

/** The run with its trace, scenario and story; null when nothing is violated. */
export function describeSchedule(schedule: Schedule): Saved | null {
  const failure = schedule.caught();
  if (failure === null) return null;
  const { subject, variant, minimized } = schedule;
  return describe(minimized ?? { failure: { ...failure, variant }, shrunk: null }, subject);
}

/** The result of a shrink as a value; null when there is none. */
export function scheduleOf(minimized: Minimized): Schedule | null {
  const { failure, shrunk } = minimized;
  if (shrunk === null) return null;
  const { subject, seed } = failure;
  const kept = keepFailure(minimized);
  if (kept === null) return null;
  const world = replayKept(kept, subject);
  const labels = shrunk.steps.map(({ label }) => label);
  const steps = shrunk.steps.map(({ label: _label, need: _need, ...step }) => step);
  const tell = () => ({ steps, labels, atEnd: failure.atEnd });
  const outcome = { world, violation: shrunk.violation, tell, minimized };
  return new Schedule(subject, seed, { outcome }, shrunk.variant);
}

/** Performs what can be performed of the steps, and asks the monitors at the end. */
function follow(subject: Subject, seed: string, variant: Variant, steps: readonly Step[]): Ended {
  const notes = new Notes();
  const world = variantWorld(subject, variant, seed, null);
  if (world === null) throw new Error('the variant of a schedule has to exist');
  notes.watch(world);
  followSteps(world, steps);
  const atEnd = world.violation === null && world.finish() !== null;
  const { violation } = world;
  const recorded = { steps: notes.steps, labels: notes.labels, atEnd };
  return { world, violation, tell: () => recorded };
}
