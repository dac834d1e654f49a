/** A run as a fast-check value: its sequence of named events, and its outcome. */
import * as fc from 'fast-check';
import { type Violation, type World, unlessKnown } from '../../engine/index.ts';
import type { ClientHistory } from '../../history/index.ts';
import { describe, recordFailure, replayRecorded } from '../../pipeline/index.ts';
import { Notes, playNow, variantWorld, type Failure, type Recording } from '../../play/index.ts';
import type { Origin, SavedFailure } from '../../pipeline/index.ts';
import type { ShrunkFailure } from '../../shrink/index.ts';
import type { Subject } from '../../load/run/index.ts';
import { variantOf, type Shrunk, type Variant } from '../../shrink/steps/index.ts';
import type { Step } from '../../trace/index.ts';
import { blamedIn, historyIn, holdsIn, runContextOf, createRunContext } from './holds.ts';
import { withStoryOf } from './story.ts';

/** The events of a run, with a readable label for each. */
type Labelled = Pick<Failure, 'steps' | 'atEnd' | 'timeline'> & Pick<Notes, 'labels'>;

/** The outcome of a run. Its events are recorded only on demand. */
export interface Ended {
  readonly world: World;
  readonly violation: Violation | null;
  /** Executes the run again to record its events. */
  tell(): Labelled;
  /** Set when the run is the result of a shrink. */
  readonly minimized?: ShrunkFailure;
}

/**
 * One run of a subject. The outcome is computed once: by the search that generated the run or, for
 * a shrink candidate, by replaying its steps on first access.
 */
export class Schedule {
  readonly subject: Subject;
  /** The seed of its world. */
  readonly seed: string;
  private readonly given: readonly Step[] | null;
  private chosen: Variant | null;
  private known: Ended | null;
  private recorded: Labelled | null = null;

  /** Takes either a known `outcome`, or the `steps` to replay. */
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
    createRunContext<Schedule>(this, (change) => {
      const changed = change(subject);
      if (changed === null || variantWorld(changed, this.variant, seed, null) === null) return null;
      return new Schedule(changed, seed, { steps: this.given ?? this.steps }, this.variant);
    });
  }

  /** The simplifications that shrinking made to the scenario's world. */
  get variant(): Variant {
    this.chosen ??= variantOf(this.subject.prepare(this.seed).world);
    return this.chosen;
  }

  /** The first violation of the run. Null if there is none, or if `known` accepts it. */
  get violation(): Violation | null {
    runContextOf(this).use.hasReadViolation = true;
    return unlessKnown(this.outcome.violation);
  }

  /** The world at the end of the run. Do not modify it. */
  get world(): World {
    return this.outcome.world;
  }

  /** The run's events by name, including those of the scenario's own schedule. */
  get steps(): readonly Step[] {
    return this.record().steps;
  }

  /** The clients' operations and their results. */
  get history(): ClientHistory {
    return historyIn(this);
  }

  /**
   * Whether no invariant is violated. Given an id: whether that invariant holds to the end of the
   * run, even if others are violated on the way. It is also false if the run's first violation is
   * a handler that throws.
   */
  holds(invariant?: string): boolean {
    return holdsIn(this, invariant);
  }

  /** The run as input for the shrinker, or null if no invariant is violated. */
  caught(): Failure | null {
    const { violation, subject, seed } = this;
    if (violation === null) return null;
    const { labels: _, ...recorded } = this.record();
    return { subject, seed, violation, ...recorded };
  }

  /** A scenario that reproduces this run, and its trace. Null if no invariant is violated. */
  keep(): Recording | null {
    return describeSchedule(blamedIn(this))?.kept ?? null;
  }

  /** The shrink result that this schedule came from, if any. */
  get minimized(): ShrunkFailure | null {
    return this.known?.minimized ?? null;
  }

  /** The numbered steps, and the violation with its story. */
  toString(): string {
    const { violation } = this;
    const { labels } = this.record();
    const width = String(labels.length).length;
    const lines = labels.map((label, i) => `  ${String(i + 1).padStart(width)}. ${label}`);
    const end =
      violation === null
        ? 'no invariant is violated'
        : `${violation.invariant}: ${violation.message}`;
    const text = `Schedule, world ${this.seed}\n${lines.join('\n')}\n  ${end}`;
    return withStoryOf(this, text, { hasViolation: true });
  }

  [fc.toStringMethod](): string {
    return blamedIn(this).toString();
  }

  private get outcome(): Ended {
    runContextOf(this).use.unread = undefined;
    this.known ??= follow(this.subject, this.seed, this.variant, this.given ?? []);
    return this.known;
  }

  private record(): Labelled {
    this.recorded ??= this.outcome.tell();
    return this.recorded;
  }
}

/** The run with its trace, scenario and story, or null if no invariant is violated. */
export function describeSchedule(
  schedule: Schedule,
  origin: Origin | null = null,
): SavedFailure | null {
  const failure = schedule.caught();
  if (failure === null) return null;
  const { variant, minimized } = schedule;
  const { written } = runContextOf(schedule);
  const shortest = minimized ?? { failure: { ...failure, variant }, shrunk: null };
  return describe({ ...shortest, origin }, written);
}

/** Converts a shrink result to a Schedule. Null if shrinking failed. */
export function scheduleOf(minimized: ShrunkFailure): Schedule | null {
  const { failure, shrunk } = minimized;
  if (shrunk === null) return null;
  const { subject, seed } = failure;
  const labels = shrunk.steps.map(({ label }) => label);
  const steps = shrunk.steps.map(({ label: _label, need: _need, ...step }) => step);
  const tell = () => ({ steps, labels, atEnd: failure.atEnd });
  let world: World | undefined;
  const outcome = {
    // Few predicates read it, and recording takes several runs.
    get world(): World {
      return (world ??= finalWorldOf(minimized, shrunk));
    },
    violation: shrunk.violation,
    tell,
    minimized,
  };
  return new Schedule(subject, seed, { outcome }, shrunk.variant);
}

/** The world at the end of the run that is saved or, if that cannot be recorded, of the steps. */
function finalWorldOf(minimized: ShrunkFailure, { variant, steps }: Shrunk): World {
  const { subject, seed } = minimized.failure;
  const kept = recordFailure(minimized);
  return kept ? replayRecorded(kept, subject) : follow(subject, seed, variant, steps).world;
}

/** Performs the steps that are still possible, then runs the end-of-run checks. */
function follow(subject: Subject, seed: string, variant: Variant, steps: readonly Step[]): Ended {
  const notes = new Notes();
  const world = playNow(
    { subject, seed, variant, steps },
    { observers: [notes], endsLeases: true },
  );
  const atEnd = world.violation === null && world.finish() !== null;
  const { violation } = world;
  const recorded = { steps: notes.steps, labels: notes.labels, atEnd };
  return { world, violation, tell: () => recorded };
}
