/** The interface of a state space, for both small models and whole worlds. */

/** A state's hash, in two 32-bit lanes. It is filled in place to avoid allocation. */
export interface Fingerprint {
  high: number;
  low: number;
}

/** `always`: holds in every state. `sometimes`: holds in at least one. */
export interface Property<State> {
  readonly id: string;
  readonly kind: 'always' | 'sometimes';
  holds(state: State): boolean;
}

/** States are never changed once made; equal actions are `===`. */
export interface Model<State, Action extends number | string> {
  readonly name: string;
  /** Describes the bounds, for a report. */
  readonly bounds: string;
  initial(): readonly State[];
  /** Appends each enabled action once, in an order that depends only on the state. */
  actions(state: State, into: Action[]): void;
  /** The state after an action; null when it lies outside the bounds. */
  next(state: State, action: Action): State | null;
  /**
   * Equal for equal states, and with symmetry for states that differ only by renaming. Two
   * different states collide with probability about 2^-64.
   */
  fingerprint(state: State, into: Fingerprint): void;
  readonly properties: readonly Property<State>[];
  /** Describes an action, one line per step. */
  describe(state: State, action: Action): readonly string[];
}

/** The limits of an exploration. */
export interface ExplorationLimits {
  /** Actions from the initial state. Default: no limit. */
  readonly maxDepth?: number;
  /** Distinct states. Default: 50 million. */
  readonly maxStates?: number;
}

export const defaultMaxStates = 50_000_000;

export interface PropertyViolation<State, Action> {
  readonly property: string;
  readonly path: readonly Action[];
  /** A description of the path. */
  readonly steps: readonly string[];
  /** The state in which the property does not hold. */
  readonly state: State;
}

/** The result of an exploration. */
export interface Exploration<State, Action> {
  readonly model: string;
  readonly bounds: string;
  /** Why it ended. Only `complete` has seen every state within the bounds. */
  readonly reason: 'complete' | 'violation' | 'depth' | 'states' | 'interrupted';
  readonly distinct: number;
  /** Initial states and results of actions, repeated ones included. */
  readonly generated: number;
  /** Levels, the initial one included. */
  readonly depth: number;
  /** The largest frontier, as a measure of memory use. */
  readonly frontierMax: number;
  /** Actions that left the bounds, or that the model skips as redundant. */
  readonly outside: number;
  readonly violation: PropertyViolation<State, Action> | null;
  /** The ids of `sometimes` properties that held in no state seen. */
  readonly neverHeld: readonly string[];
}
