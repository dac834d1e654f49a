/**
 * The goals of a search: each `sometimes` rule of a protocol, and `shows`. In a subject that seeks
 * them, reaching one is a violation, so every strategy, the model checker and the shrinker apply.
 */
import type { Finding, Invariant, Monitor, Shows } from '../../engine/index.ts';
import type { World, WorldConfig, WorldView } from '../../engine/index.ts';
import { tallyOf, type Violation } from '../../engine/index.ts';
import type { Reason } from '../../reasons/index.ts';
import { doubtsIn } from '../../rules/index.ts';
import { isSometimesRule, SHOWS } from '../../evidence/index.ts';
import { draftOf, subjectOf, type Subject } from '../../load/run/index.ts';
import { entryIn, showsOf, type ProtocolEntry, type Sequence } from '../../scenario/index.ts';

/** Its monitor reports nothing, and is `judged` once the run has reached the goal. */
export type Goal = Invariant;

export function goalsOf(subject: Subject): Goal[] {
  const { scenario } = subject;
  const { sometimes, seeksShows, shows: items = [] } = scenario;
  if (sometimes === undefined && seeksShows !== true) return [];
  const { invariants } = subject.prepare('0').world;
  const rules = invariants.filter(({ id }) => isSometimesRule(scenario, id));
  if (seeksShows !== true) return rules;
  const create = (): Monitor => new ShowsMonitor(showsOf(items));
  return [...rules, { id: SHOWS, title: items.join(', then '), source: 'the scenario', create }];
}

/** A subject whose runs end at the first of these goals. Other threads cannot reopen it. */
export function seeking(subject: Subject, goals: readonly Goal[]): Subject {
  const { catalogue, scenario, file } = subject;
  const entry = entryIn(subject) as ProtocolEntry;
  const ending = goals.map((goal): Invariant => {
    return { ...goal, create: (world) => new EndsAtGoal(goal.create(world), goal.title) };
  });
  const needsNotes = goals.some(({ id }) => id === SHOWS);
  const configure: ProtocolEntry['configure'] = (given, edited): WorldConfig => {
    const { shows: _, ...config } = entry.configure?.(given, edited) ?? given;
    const others = config.invariants.filter(({ id }) => !isSometimesRule(scenario, id));
    const invariants = [...others, ...ending];
    return { ...config, invariants, ...(needsNotes && { shows: new NotesOfEvent() }) };
  };
  const protocols = new Map(catalogue.protocols).set(scenario.protocol, { ...entry, configure });
  return subjectOf(draftOf(subject), file, { ...catalogue, protocols });
}

/** The doubts about the rule whose goal has ended a run. */
export function doubtsAtGoal({ invariant, witness }: Violation): Reason[] {
  return doubtsIn(tallyOf(witness as string[] | undefined), [invariant]);
}

class EndsAtGoal implements Monitor {
  private readonly monitor: Monitor;
  private readonly title: string;

  constructor(monitor: Monitor, title: string) {
    this.monitor = monitor;
    this.title = title;
  }

  afterEvent(world: WorldView, node: number): Finding | null {
    this.monitor.afterEvent(world, node);
    if (this.monitor.judged !== true) return null;
    return { message: this.title, facts: [], witness: [...this.tallied(world)] };
  }

  tallied(world: WorldView): readonly string[] {
    return this.monitor.tallied?.(world) ?? [];
  }

  fork(): Monitor {
    return new EndsAtGoal(this.monitor.fork(), this.title);
  }

  hash(): number {
    return this.monitor.hash?.() ?? 0;
  }
}

/** Keeps the progress of `shows` in a monitor, because the model checker stores only those. */
class ShowsMonitor implements Monitor {
  private readonly shows: Sequence;

  constructor(shows: Sequence) {
    this.shows = shows;
  }

  get judged(): boolean {
    return !this.shows.needsNotes;
  }

  afterEvent(view: WorldView, node: number): null {
    const world = view as World;
    // A light world has no notes.
    if (!(world.shows instanceof NotesOfEvent)) return null;
    for (const kind of world.shows.kinds.splice(0)) this.shows.onNote(kind);
    this.shows.afterEvent(world, node);
    return null;
  }

  fork(): Monitor {
    return new ShowsMonitor(this.shows.fork());
  }

  hash(): number {
    return this.shows.hash();
  }
}

/** Passes the notes of the current event to `ShowsMonitor`. */
class NotesOfEvent implements Shows {
  readonly reached = 0;
  readonly needsNotes = true;
  readonly kinds: string[] = [];

  onNote(kind: string): void {
    this.kinds.push(kind);
  }

  afterEvent(): void {
    this.kinds.length = 0;
  }

  fork(): Shows {
    return new NotesOfEvent();
  }
}
