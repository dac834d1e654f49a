/** The beginning of a run: its world, and the scenario's own schedule. */
import { eventLabel, runPrefix, timed, World } from '../engine/index.ts';
import type { PendingEvent, PrefixFailure, Strategy, WorldConfig } from '../engine/index.ts';
import { withTimeline } from '../faults/index.ts';
import { directorOf, type Prepared } from '../scenario/index.ts';
import { StepNotes, type RunTimeline } from '../search/index.ts';
import { withFaultsGoingOn, type Step } from '../trace/index.ts';
import type { Subject } from '../load/run/index.ts';

/** Records the identity and the label of each event of a world. */
export class Notes extends StepNotes {
  /** Such as `n2<-n1 AppendEntries term=3 prev=4 +2`. */
  readonly labels: string[] = [];
  private watched: World | null = null;

  override begin(world: World): void {
    super.begin(world);
    this.watched = world;
  }

  override beforeEvent(event: PendingEvent): void {
    super.beforeEvent(event);
    if (this.watched !== null) this.labels.push(eventLabel(this.watched, event));
  }
}

/** Prepares the subject with the timeline's duration, and its faults added to the subject's. */
export function prepareWith(subject: Subject, seed: string, timeline?: RunTimeline): Prepared {
  const prepared = subject.prepare(seed);
  if (timeline === undefined) return prepared;
  const { world, limits } = prepared;
  const { faults, durationUs, checkedUntil, isCalm = false } = timeline;
  // As in the saved scenario, Byzantine faults in a timeline replace the random ones.
  const { scenario } = subject;
  const honest = { ...scenario.network_assumptions, byzantine: false as const };
  const own = faults.some(({ fault }) => fault.kind === 'byzantine')
    ? directorOf({ ...scenario, network_assumptions: honest })
    : world.director;
  return {
    ...prepared,
    world: {
      ...world,
      director: withTimeline(isCalm ? null : own, faults),
      lastsUs: durationUs,
      ...(checkedUntil && { checkedUntil: { ...world.checkedUntil, ...checkedUntil } }),
    },
    limits: { ...limits, untilUs: durationUs },
  };
}

/** A world that has performed the scenario's schedule, and the events of that schedule. */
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
  const { shows, seeksShows } = subject.scenario;
  const world = new World(shows && !seeksShows ? withoutShows(config) : config, strategy);
  if (prefix.length === 0) return { world, failure: null, steps: [], labels: [] };
  const notes = new Notes();
  notes.watch(world);
  const failure = runPrefix(world, prefix);
  world.observer = null;
  // Unless the run has ended, a search may add its faults after the schedule.
  const steps = world.violation === null ? notes.steps.map(withFaultsGoingOn) : notes.steps;
  return { world, failure, steps, labels: notes.labels };
}

/** Unless a search looks for `shows`, its runs need not build the text of notes. */
function withoutShows(config: WorldConfig): WorldConfig {
  const { shows: _, ...rest } = config;
  return rest;
}
