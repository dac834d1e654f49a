/** A run's events by name, and in words. */
import { eventLabel, runPrefix, timed, World } from '../engine/index.ts';
import type { PendingEvent, PrefixFailure, Strategy } from '../engine/index.ts';
import { withTimeline } from '../faults/index.ts';
import { directorOf, type Prepared } from '../scenario/index.ts';
import { StepNotes, type RunTimeline } from '../search/index.ts';
import type { Step } from '../trace/index.ts';
import type { Subject } from '../run/index.ts';

/** What there is to say of a run. */
export interface RecordedRun {
  /** See `Failure`. */
  readonly faultFreeFrom?: number;
  readonly timeline?: RunTimeline;
  readonly steps: readonly Step[];
  /** For people: `n2<-n1 AppendEntries term=3 prev=4 +2`. */
  readonly labels: readonly string[];
  /** What is wrong was seen only when the run was over. */
  readonly atEnd: boolean;
}

/** Takes down each event of a world by its name and its label. */
export class Notes extends StepNotes {
  readonly labels: string[] = [];
  private watched: World | null = null;

  override follow(world: World): void {
    super.follow(world);
    this.watched = world;
  }

  override beforeEvent(event: PendingEvent): void {
    super.beforeEvent(event);
    if (this.watched !== null) this.labels.push(eventLabel(this.watched, event));
  }
}

/** The subject with these faults beside its own, and with this duration. */
export function prepareWith(subject: Subject, seed: string, timeline?: RunTimeline): Prepared {
  const prepared = subject.prepare(seed);
  if (timeline === undefined) return prepared;
  const { world, limits } = prepared;
  const { faults, durationUs } = timeline;
  // As in the saved scenario, a timeline that says when nodes lie replaces the random lies.
  const { scenario } = subject;
  const honest = { ...scenario.network_assumptions, byzantine: false as const };
  const own = faults.some(({ fault }) => fault.kind === 'byzantine')
    ? directorOf({ ...scenario, network_assumptions: honest })
    : world.director;
  return {
    ...prepared,
    world: { ...world, director: withTimeline(own, faults), lastsUs: durationUs },
    limits: { ...limits, untilUs: durationUs },
  };
}

/** A world in which the schedule of the scenario has happened, and the events that it took. */
export interface Begun {
  readonly world: World;
  readonly failure: PrefixFailure | null;
  readonly steps: readonly Step[];
  readonly labels: readonly string[];
}

export function begin(
  subject: Subject,
  seed: string,
  strategy: Strategy = timed,
  timeline?: RunTimeline,
): Begun {
  const { world: config, prefix } = prepareWith(subject, seed, timeline);
  const world = new World(config, strategy);
  if (prefix.length === 0) return { world, failure: null, steps: [], labels: [] };
  const notes = new Notes();
  notes.watch(world);
  const failure = runPrefix(world, prefix);
  world.observer = null;
  const { steps, labels } = notes;
  return { world, failure, steps, labels };
}
