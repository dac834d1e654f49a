/** Invariants and what they report. A monitor reads states, never what a protocol tells it. */
import type { Plain } from './protocol.ts';
import type { WorldView } from './view.ts';

/** One of the facts in conflict: who, what, when. */
export interface Fact {
  readonly text: string;
  /** The node it is about, if one. */
  readonly node?: string;
  /** The index of the event that established it, if known. */
  readonly event?: number;
}

/** An invariant's explanation. Everything in it is plain data. */
export interface Violation {
  /** The invariant's id, `raft/election-safety`. */
  readonly invariant: string;
  /** One sentence: what went wrong. */
  readonly message: string;
  /** The event after which it was seen (-1: in the first state), and the time in microseconds. */
  readonly event: number;
  readonly at: number;
  /** To whom that event happened; null: to no single node. */
  readonly node: string | null;
  readonly facts: readonly Fact[];
  /** Values by which two violations can be compared (kind of witness). */
  readonly witness?: Plain;
}

/** What a monitor returns; the engine adds event, time and node. */
export interface Finding {
  /** Which invariant it is about; needed only from a monitor that watches several. */
  readonly invariant?: string;
  readonly message: string;
  readonly facts: readonly Fact[];
  readonly witness?: Plain;
}

/** Watches one run. */
export interface Monitor {
  /**
   * Called for each node in the first state, and after every event that touched it; looks only at
   * what has changed there.
   */
  afterEvent(world: WorldView, node: number): Finding | null;
  /** Called after every event that happened to a client. */
  afterClient?(world: WorldView): Finding | null;
  /**
   * Called when a run stops, wherever that is: for what is dear to judge and stays wrong once it is
   * (the history of the clients), and for monitors that know themselves whether time was enough.
   */
  atStop?(world: WorldView): Finding | null;
  /**
   * Called when a run has had its time, or nothing is left to happen in it: for what must hold in
   * the end. A run that was cut short (by `max_events`, by the bounds of a search) is not asked.
   */
  atEnd?(world: WorldView): Finding | null;
  /** False while the run has not put the property to the test (absent: it always has). */
  readonly judged?: boolean;
  /** In place of `judged`, for a monitor of several invariants: the ids of the untested ones. */
  readonly unjudged?: readonly string[];
  /**
   * Asked when a run of a search is over: until when it has to go on before this monitor can judge
   * what is still open. 0: nothing is.
   */
  overtimeUntil?(world: WorldView): number;
  /** How often a condition of the user's has become true: a search aims faults there. */
  readonly reached?: number;
  /** Names of what the run has shown, asked when it is over; a search counts them. */
  tallied?(world: WorldView): readonly string[];
  fork(): Monitor;
  /**
   * A 32-bit hash of the monitor's memory, or pruning would hide violations. A node counts under
   * the number that `place` gives it (absent: its own), so that a search can rename nodes.
   */
  hash?(place?: (node: number) => number): number;
}

/** A property that must hold in every state. */
export interface Invariant {
  /** `group/name`, as scenarios and the command line write it. */
  readonly id: string;
  /**
   * `always`: it must hold in every state. `eventually`: it asks for progress, so a search gives it
   * a fault-free phase and an exhaustive search leaves it out. Left out: see `isEventual`.
   */
  readonly kind?: 'always' | 'eventually';
  /** A sentence that could be false. */
  readonly title: string;
  /** Paper and section. */
  readonly source: string;
  /**
   * Events at byzantine nodes are not shown to the monitor: what it demands (agreement, say) is
   * owed by correct nodes only. It looks at others through `correctNodes`. Left out: all count.
   */
  readonly correctOnly?: boolean;
  /**
   * It reports the first wrong step, before any harm is done. A scenario that shows the harm of a
   * known bug (by `mutants`, or by naming invariants in `expect`) has it only if it lists it.
   */
  readonly isEarlyWarning?: boolean;
  create(world: WorldView): Monitor;
  /**
   * Makes one monitor for several invariants that share this very function: they look once for what
   * an event changed, and their findings say which of them it is about.
   */
  readonly together?: (world: WorldView, invariants: readonly Invariant[]) => Monitor;
}

/** What every run is asked, without a monitor. */
export const handlersDoNotThrow = {
  id: 'protocol/handlers-do-not-throw',
  title: 'no handler throws an error',
};

/** A monitor of a run, under the id of its invariant, or of the first of several. */
export interface Watcher {
  readonly id: string;
  readonly monitor: Monitor;
  readonly correctOnly: boolean;
}

/** Independent copies, for a world that is forked. */
export function forkWatchers(watchers: readonly Watcher[]): Watcher[] {
  return watchers.map(({ id, monitor, correctOnly }) => ({
    id,
    monitor: monitor.fork(),
    correctOnly,
  }));
}

/** The monitors of a run, in the order of the invariants. */
export function createWatchers(invariants: readonly Invariant[], world: WorldView): Watcher[] {
  const watchers: Watcher[] = [];
  for (const invariant of invariants) {
    const { id, together, correctOnly = false } = invariant;
    if (together === undefined) {
      watchers.push({ id, monitor: invariant.create(world), correctOnly });
      continue;
    }
    const group = invariants.filter(
      (other) => other.together === together && (other.correctOnly ?? false) === correctOnly,
    );
    if (group[0] === invariant) watchers.push({ id, monitor: together(world, group), correctOnly });
  }
  return watchers;
}

/** Without a `kind`, by its id: `raft/liveness`, `liveness/progress`. */
export function isEventual({ id, kind }: Pick<Invariant, 'id' | 'kind'>): boolean {
  if (kind === 'always' || kind === 'eventually') return kind === 'eventually';
  return id.endsWith('/liveness') || id.startsWith('liveness/');
}
