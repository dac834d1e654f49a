/**
 * Invariants and their reports. A monitor reads states and does not trust a protocol's own claims.
 */
import type { Plain } from './protocol.ts';
import type { WorldView } from './view.ts';

/** One of the conflicting facts of a violation. */
export interface Fact {
  readonly text: string;
  /** The node that it is about, if any. */
  readonly node?: string;
  /** The index of the event that established it, if known. */
  readonly event?: number;
}

/** A client's operation, as the violation of a history shows it. Times are in microseconds. */
export interface ShownOperation {
  readonly client: string;
  /** The request and its result, without the client: `read 4 → null`. */
  readonly text: string;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly invokedAt: number;
  /** Null while it is open, or if its outcome is unknown. */
  readonly completedAt: number | null;
  readonly invokeEvent?: number;
  readonly completeEvent?: number;
  readonly isInConflict: boolean;
}

/** A key that a failure had in an earlier release, or that it shares with others. */
export interface Alias {
  readonly key: string;
}

/** A violation of an invariant, as plain data. */
export interface Violation {
  /** The invariant's id, `raft/election-safety`. */
  readonly invariant: string;
  /** One sentence: what went wrong. */
  readonly message: string;
  /** The event after which it was detected (-1: the initial state). `at` is in microseconds. */
  readonly event: number;
  readonly at: number;
  /** The node at which that event happened, or null if it was not a single node. */
  readonly node: string | null;
  readonly facts: readonly Fact[];
  readonly witness?: Plain;
  /** Tells the failures of one invariant apart. Traces up to version 0.5.0 lack it. */
  readonly key?: string;
  /** The key that an earlier version gave it, if that was another. Stored files still have it. */
  readonly formerKey?: string;
  /** All such keys, if there are several. The first is `formerKey`. */
  readonly aliases?: readonly Alias[];
  /** Of a crash: a handler that only logs the error is its obvious fix. */
  readonly lacksHandler?: true;
  /** Of a history: the operations in conflict and the nearest on their keys, by invocation. */
  readonly operations?: readonly ShownOperation[];
  /** Set if the scenario lists it under `known`. It has ended the run, but fails no test. */
  readonly isKnown?: true;
  /** Set if the scenario's `initial` violates the protocol's invariant before any event. */
  readonly isImpossibleStart?: true;
}

/** What a monitor returns; the engine adds event, time and node. */
export interface Finding {
  /** The violated invariant, if the monitor checks several. It must be one of the run's. */
  readonly invariant?: string;
  readonly message: string;
  readonly facts: readonly Fact[];
  /** Data about the violation. A string also serves as the default key. */
  readonly witness?: Plain;
  /** The same for each run with this bug. Default: the message without its values. */
  readonly key?: string;
  /** Stored failures match these too. So do entries of `known`, except for an anomaly. */
  readonly aliases?: readonly Alias[];
  readonly operations?: readonly ShownOperation[];
  /** Of a history: further keys that it does not rule out. */
  readonly anomaly?: { readonly mayBe: readonly string[] };
  /** Of a crash. The `message` of an entry of `known` may be a part of it. */
  readonly stack?: string;
  /** See `Violation`. */
  readonly lacksHandler?: true;
  /** It ends the run, even if its entry of `known` says `continue`. */
  readonly endsRun?: true;
  /** Further findings of the same moment. The first of all that is not known is reported. */
  readonly others?: readonly Finding[];
  /** The earlier event that broke the invariant, and its time, if the monitor checks in batches. */
  readonly happened?: { readonly event: number; readonly at: number };
}

/** An invariant that sees each violation before it is recorded. It throws to withhold one. */
export interface Reviewer {
  review(world: WorldView, violation: Violation): Violation;
}

/** An invariant that examines each finding of `atEnd` before `known` applies. */
export interface Diagnoser {
  diagnose(world: WorldView, finding: Finding): Finding;
}

/** Watches one run. */
export interface Monitor {
  /**
   * Called for each node in the initial state, and after every event at that node. It should
   * examine only what has changed.
   */
  afterEvent(world: WorldView, node: number): Finding | null;
  /** Called after every event that happened to a client. */
  afterClient?(world: WorldView): Finding | null;
  /**
   * Called whenever a run stops, even early. Use it for expensive checks whose violations persist
   * (such as client histories), and in monitors that track their own deadline.
   */
  atStop?(world: WorldView): Finding | null;
  /**
   * Called when a run reaches its time limit or has no events left, for properties that must hold
   * in the end. It is not called if `max_events` or a search's bounds cut the run short.
   */
  atEnd?(world: WorldView): Finding | null;
  /** False while the run has not exercised the property. Default: true. */
  readonly judged?: boolean;
  /** Replaces `judged` in a monitor of several invariants: the ids of the untested ones. */
  readonly unjudged?: readonly string[];
  /**
   * True while the property holds only because its subject, such as a commit, has not occurred.
   * Results say so. Unlike `judged`, it changes no search, and fails only a strict test.
   */
  readonly isVacuous?: boolean;
  /** Replaces `isVacuous` in a monitor of several invariants: the ids of the vacuous ones. */
  readonly vacuous?: readonly string[];
  /** Whether anything is decided, if the monitor knows that better than `decided` of `observe`. */
  readonly hasSeenDecision?: boolean;
  /**
   * Called when a search run is over. Returns the time until which the run must continue for the
   * monitor to decide what is still open, or 0 if nothing is open.
   */
  overtimeUntil?(world: WorldView): number;
  /**
   * For a property about the harm of faults: whether what this monitor has reported also occurs in
   * `calm`, its twin in the same run without faults. A search then drops the violation.
   */
  isExcusedBy?(calm: Monitor, world: WorldView): boolean;
  /** How often a user's condition has become true. A search aims faults at those moments. */
  readonly reached?: number;
  /** Labels for what happened in the run. A search collects and counts them after each run. */
  tallied?(world: WorldView): readonly string[];
  fork(): Monitor;
  /**
   * A 32-bit hash of the monitor's memory. Without it, state pruning could hide violations. `place`
   * maps node indices, so that a search can rename nodes. Default: the identity.
   */
  hash?(place?: (node: number) => number): number;
}

/** Whether `id` is that of a user's `eventually` rule, and not of a built-in check of progress. */
export const isEventuallyRule = (id: string): boolean => id.startsWith('eventually/');

/** A property that must hold in every state. */
export interface Invariant {
  /** `group/name`, as scenarios and the command line write it. */
  readonly id: string;
  /** The id to which `id` adds a number. In a scenario, that one stands for this invariant too. */
  readonly sharedId?: string;
  /**
   * `always`: it must hold in every state. `eventually`: it requires progress, so a search adds a
   * fault-free phase and an exhaustive search skips it. Default: see `isEventual`.
   */
  readonly kind?: 'always' | 'eventually';
  /**
   * For `eventually`: once its monitor is `judged`, it has seen progress, so a search may end the
   * fault-free phase. Default: false, and it gets the whole phase.
   */
  readonly holdsOnceJudged?: boolean;
  /**
   * For `eventually`: the time after the last fault before which its monitor cannot fail. The
   * fault-free phase of a search outlasts it. `world` is absent before a run has begun.
   */
  readonly deadlineMs?: (
    cluster: Pick<WorldView, 'options' | 'network'>,
    world?: WorldView,
  ) => number;
  /**
   * For `eventually`: whether it must also hold if a search leaves only a quorum of nodes running.
   * Without this field, a violation in such a run is a warning.
   */
  readonly needsOnlyQuorum?: boolean;
  /** A Byzantine node that is still lying excuses no stall. `correctOnly` implies this. */
  readonly holdsDespiteLies?: boolean;
  /** For `eventually`: it is about every learner or client, so a fault of any link excuses it. */
  readonly needsEveryLink?: boolean;
  /**
   * Its `atEnd` reports what has not happened yet. A search gives such a run the time that
   * `overtimeUntil` asks for, and a report shows where programs wait. Default: false.
   */
  readonly waitsForProgress?: boolean;
  /** It waits for reports that the code may never make, so results omit it while it is untested. */
  readonly isOnDemand?: boolean;
  /** Has no effect: a name under `invariants` always adds to the defaults. */
  readonly isAddition?: boolean;
  /** A run makes more requests for it, so a trace that does not list it replays without it. */
  readonly extendsRun?: boolean;
  /** The property, as one sentence. */
  readonly title: string;
  /** Paper and section. */
  readonly source: string;
  /**
   * Skips events at Byzantine nodes, for properties such as agreement that only correct nodes must
   * satisfy. The monitor reads other nodes through `correctNodes`. Default: false.
   */
  readonly correctOnly?: boolean;
  /**
   * It reports the first wrong step, before any damage. A scenario that demonstrates the damage of
   * a known bug (by `mutants`, or by naming invariants in `expect`) checks it only if it lists it.
   */
  readonly isEarlyWarning?: boolean;
  /**
   * Correct code keeps it however slow its nodes and messages are, so a failure may be told by its
   * events in any order. Whatever rests on a lease or a timeout is not. Default: false.
   */
  readonly isIndependentOfTime?: boolean;
  /** Its monitor still works after a finding, so `known` may say `continue`. Default: false. */
  readonly canContinue?: boolean;
  create(world: WorldView): Monitor;
  /**
   * Creates one monitor for all invariants that share this function, so that an event's changes are
   * examined once. Each finding names its invariant.
   */
  readonly together?: (world: WorldView, invariants: readonly Invariant[]) => Monitor;
}

/** The invariant that every run checks, without a monitor. */
export const handlersDoNotThrow = {
  id: 'protocol/handlers-do-not-throw',
  title: 'no handler throws an error',
};

/** A run's monitor, with the id of its invariant (the first one, if it checks several). */
export interface Watcher {
  readonly id: string;
  readonly monitor: Monitor;
  readonly correctOnly: boolean;
}

/** The ids of the invariants that a monitor has not exercised so far. */
export function unjudgedBy({ id, monitor }: Watcher): readonly string[] {
  return monitor.unjudged ?? (monitor.judged === false ? [id] : []);
}

/** The ids of the invariants that have had nothing to check so far. */
export function vacuousBy({ id, monitor }: Pick<Watcher, 'id' | 'monitor'>): readonly string[] {
  const { vacuous, isVacuous } = monitor;
  if (Array.isArray(vacuous)) return vacuous;
  return isVacuous === true ? [id] : [];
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

/** Without a `kind`, the id decides: `raft/liveness` and `liveness/progress` are eventual. */
export function isEventual({ id, kind }: Pick<Invariant, 'id' | 'kind'>): boolean {
  if (kind === 'always' || kind === 'eventually') return kind === 'eventually';
  return id.endsWith('/liveness') || id.startsWith('liveness/');
}
