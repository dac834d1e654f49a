/** A model: the sequential specification against which a history is checked. */
import { canonical } from '../../sim/engine/index.ts';
import type { Value } from '../../sim/history/index.ts';

/**
 * A sequential, deterministic object. Only `step` is needed; every other member is an optional hook
 * that makes checking faster or its explanation clearer, and never changes a verdict.
 */
export interface Model<State = unknown, Input = unknown, Output = unknown> {
  readonly name: string;
  readonly initial: State;
  /**
   * The state after the operation, or null if it cannot return `output` in this state. If the
   * result is unknown, `output` is undefined, and null means that the operation cannot take place
   * here at all. It must not mutate `state`.
   */
  step(state: State, input: Input, output: Output | undefined): State | null;
  /**
   * The key of an operation. Keys are independent, so `step` sees the operations of one key.
   * Undefined means that the operation affects all keys, and `step` must then handle all of them.
   */
  partitionBy?(input: Input): string | undefined;
  /** Splits the result of a read of all keys into reads of each key. Null if it cannot. */
  splitReads?(
    operations: readonly Foreseen<Input, Output>[],
  ): ((output: unknown) => readonly { readonly input: Input; readonly output: Output }[]) | null;
  /** Whether it never changes a state in which it can return `output` (R2 in design.md). */
  isPure?(input: Input, output: Output | undefined): boolean;
  /** Two states are equal exactly when their keys are. Default: their JSON. */
  keyOf?(state: State): string;
  /** For registers: what the operation observes and produces. Null if that is unknown. */
  access?(input: Input, output: Output | undefined): Access | null;
  /** The initial value of a register with `access`, or the initial elements of a set or queue. */
  readonly initialValue?: Value;
  /** Looks ahead in one partition, to prune the search (R4, R6). */
  foresee?(operations: readonly Foreseen<Input, Output>[]): Foresight<State> | null;
  /**
   * For a read: estimates how many updates separate a state from this result, 0 if it matches. Null
   * for other operations. It guides the search in highly concurrent histories.
   */
  distanceTo?(input: Input, output: Output): Distance<State> | null;
  /** Decides one partition without a search. Null means that a search is needed. */
  judge?(operations: readonly Foreseen<Input, Output>[]): Judgement | null;
  /** For counterexamples: a model with fewer states, which allows all that this one allows. */
  readonly coarser?: Model;
  /** Steps are rationed, so a counterexample is found without a list of the object's states. */
  readonly hasCostlySteps?: true;
  /** The values that it wrote (`left`) and read (`saw`), for counterexamples. Default: `access`. */
  evidence?(
    input: Input,
    output: Output | undefined,
  ): { readonly left?: readonly Value[]; readonly saw?: readonly Value[] };
  /** The operation in a few words: `write 3`, `read → 3`. */
  describe?(input: Input, output: Output | undefined): string;
}

/**
 * How an operation accesses a register: it requires the value `observes` and writes `produces`.
 * `avoids` is for a failed compare-and-swap that does not report what it saw.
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
  /** Undefined if the result is unknown. */
  readonly output: Output | undefined;
  readonly call: number;
  /** Infinity for an operation that may take effect at any later time, or never. */
  readonly return: number;
}

/** The result of a model's own rule. */
export type Judgement = 'valid' | Contradiction;

/** Operations that contradict each other, as indices into the partition. */
export interface Contradiction {
  readonly conflict: readonly number[];
  /** Further operations that the reason mentions, but that the conflict does not need. */
  readonly context?: readonly number[];
  /** The reason, as sentences. `label` names an operation. Default: a generated reason. */
  readonly because?: (label: (operation: number) => string) => readonly string[];
}

/** Follows the search through one partition and detects dead ends early. */
export interface Foresight<State> {
  /** Whether a crashed operation can matter; one that cannot is left out of the search. */
  matters(operation: number): boolean;
  take(operation: number): void;
  /** Undoes the last `take`. */
  undo(operation: number): void;
  /**
   * Whether taking `operation` from state `before` to `after` is a dead end. Called before `take`.
   * At the start of the search both states are the initial one and `operation` is -1.
   */
  isDead(before: State, after: State, operation: number): boolean;
}

/** A primitive that is equal for equal values: a key for a Map. */
export function valueKey(value: Value): string | number | bigint | boolean | null {
  if (typeof value === 'string') return `"${value}`;
  return typeof value === 'object' && value !== null ? canonical(value) : value;
}

const NUMBER = /^-?([\d.]+(e-?\d+)?|0x[\da-f]+|infinity|nan)$/i;
/** Also the words for null of Clojure and of our own sentences. */
const CONSTANT = /^(true|false|null|undefined|nil|nothing)$/;

/** Formats a value for an explanation. Strings are unquoted if that is unambiguous. */
export function show(value: unknown): string {
  const isText = typeof value === 'string' && !NUMBER.test(value) && !CONSTANT.test(value);
  return isText ? showKey(value) : canonical(value);
}

/** Every key is a string, also one that was recorded as a number, so digits need no quotes. */
export function showKey(key: string): string {
  return /^[\w.:/-]+$/.test(key) ? key : canonical(key);
}

/** Like `show`, for the result of `valueKey`. */
export function showValueKey(key: unknown): string {
  return typeof key === 'string' && key.startsWith('"') ? show(key.slice(1)) : String(key);
}
