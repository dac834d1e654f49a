/** What a sequential object is: the specification a history is held against. */
import type { Value } from '../../sim/history/index.ts';

/**
 * A sequential, deterministic object. Only `step` is needed; every other member is an optional hook
 * that makes checking faster or its explanation clearer, and never changes a verdict.
 */
export interface Model<State = unknown, Input = unknown, Output = unknown> {
  readonly name: string;
  readonly initial: State;
  /**
   * The state after the operation, or null when it cannot answer `output` in this state. `output`
   * is undefined when nobody saw the answer: then any answer will do, and null means that the
   * operation cannot take place here at all. States are never changed in place.
   */
  step(state: State, input: Input, output: Output | undefined): State | null;
  /**
   * Operations on different keys do not touch each other: `step` sees the operations of one key.
   * Undefined: this one touches all, and then `step` must take the operations of all keys.
   */
  partitionBy?(input: Input): string | undefined;
  /** Turns the answer to a read of all keys into reads of each key. Null: not in this history. */
  splitReads?(
    operations: readonly Foreseen<Input, Output>[],
  ): ((output: unknown) => readonly { readonly input: Input; readonly output: Output }[]) | null;
  /** The operation never changes any state in which it can answer so (R2 in docs/checkers.md). */
  isPure?(input: Input, output: Output | undefined): boolean;
  /** Two states are equal exactly when their keys are. Default: their JSON. */
  keyOf?(state: State): string;
  /** For registers: what the operation observes and produces. Null: it cannot be told. */
  access?(input: Input, output: Output | undefined): Access | null;
  /** The initial value of a register with `access`; the first elements of a set or a queue. */
  readonly initialValue?: Value;
  /** Further knowledge about one partition, for the search to prune with (R4, R6). */
  foresee?(operations: readonly Foreseen<Input, Output>[]): Foresight<State> | null;
  /**
   * For a read: about how many updates a state is away from this answer, 0 where it fits. Null for
   * other operations. With it, reads guide the search for an order among many clients.
   */
  distanceTo?(input: Input, output: Output): Distance<State> | null;
  /** Decides one partition without a search, or says what contradicts what; null: search. */
  judge?(operations: readonly Foreseen<Input, Output>[]): Judgement | null;
  /** The values it left and saw, for showing who wrote what was read. Default: by `access`. */
  evidence?(
    input: Input,
    output: Output | undefined,
  ): { readonly left?: readonly Value[]; readonly saw?: readonly Value[] };
  /** The operation in a few words: `write 3`, `read → 3`. */
  describe?(input: Input, output: Output | undefined): string;
}

/**
 * How an operation touches a register: it needs the register to hold `observes`, and leaves
 * `produces` in it. `avoids` is for a failed compare-and-swap that does not say what it saw.
 */
export interface Access {
  readonly observes?: Value;
  readonly produces?: Value;
  readonly avoids?: Value;
}

/** Declared as a method, so that a model of any state is still a `Model`. */
type Distance<State> = { from(state: State): number }['from'];

/** An operation of a partition as the search sees it: positions in the order of events. */
export interface Foreseen<Input = unknown, Output = unknown> {
  readonly input: Input;
  /** Undefined when nobody saw the answer. */
  readonly output: Output | undefined;
  readonly call: number;
  /** Infinity for an operation that may take effect at any later time, or never. */
  readonly return: number;
}

/** Everything fits, or these operations do not. */
export type Judgement = 'valid' | Contradiction;

/** Operations that contradict each other, as places in what was judged. */
export interface Contradiction {
  readonly conflict: readonly number[];
  /** Operations that the conflict speaks of, though it would be one without them as well. */
  readonly context?: readonly number[];
  /** The reason, in facts; `label` gives an operation its name. Without it one is looked for. */
  readonly because?: (label: (operation: number) => string) => readonly string[];
}

/** Follows a search through one partition and says when it can go no further. */
export interface Foresight<State> {
  /** Whether a crashed operation can matter; one that cannot is left out of the search. */
  matters(operation: number): boolean;
  take(operation: number): void;
  /** Takes back the operation taken last. */
  undo(operation: number): void;
  /**
   * Whether nothing can save the search once `operation` is taken in `before` and leads to
   * `after`. Asked before `take`. At the start of the search both states are the initial one and
   * `operation` is -1.
   */
  isDead(before: State, after: State, operation: number): boolean;
}

/** A primitive that is equal for equal values: a key for a Map. */
export function valueKey(value: Value): string | number | bigint | boolean | null {
  if (typeof value === 'string') return `"${value}`;
  return typeof value === 'object' && value !== null ? canonical(value) : value;
}

/** JSON with the names of objects in order, so that equal content gives equal text. */
export function canonical(value: unknown): string {
  if (typeof value === 'bigint') return String(value);
  // A text for each of millions of numbers would take gigabytes.
  if (Array.isArray(value) && value.every(Number.isFinite)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined';
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  const members = entries.map(([name, member]) => `${JSON.stringify(name)}:${canonical(member)}`);
  return `{${members.join(',')}}`;
}

/** A value in an explanation: strings bare when that is unambiguous. */
export function show(value: unknown): string {
  if (typeof value === 'string' && /^[\w.:/-]+$/.test(value)) return value;
  return canonical(value);
}
