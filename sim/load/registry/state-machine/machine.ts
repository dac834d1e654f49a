/** A user's state machine as a function from a state and a command to the next state. */
import { deepFreeze, finish, mix, mixString, ModuleError } from '../../../engine/index.ts';
import { valueOf, type Command, type Plain } from '../../../engine/index.ts';
import { problemIn } from '../plain-data.ts';
import { withSources } from './sandbox.ts';

/** Frozen data and its JSON. States with equal `text` are equal. */
export interface Value {
  readonly data: Plain;
  readonly text: string;
}

/** One call of `apply`. */
export interface Transition {
  readonly before: Value;
  readonly command: Command;
  readonly after: Value;
  readonly result: Value;
  /** The clocks and sources of randomness that the call read. */
  readonly sources: readonly string[];
}

export interface Definition {
  readonly initial: unknown;
  readonly apply: (state: unknown, command: Command) => unknown;
}

/** The cache is cleared when its states exceed this many characters. */
const MOST_REMEMBERED = 20_000_000;

const values = new WeakMap<object, Value>();

/** For data that is already frozen, such as a state from a snapshot. */
export function valueFor(data: Plain): Value {
  const known = values.get(data as object);
  if (known !== undefined) return known;
  const value = { data, text: JSON.stringify(data) };
  values.set(data as object, value);
  return value;
}

export class OwnMachine {
  readonly initial: Value;
  private readonly module: string;
  private readonly definition: Definition;
  /**
   * Caches each replica's result for a state and a command. Otherwise an `apply` that uses a
   * variable outside its state would make runs irreproducible, and failures could not be shrunk.
   */
  private readonly remembered = new Map<string, Transition>();
  private size = 0;

  constructor(module: string, definition: Definition) {
    this.module = module;
    this.definition = definition;
    this.initial = this.checked(definition.initial, 'initial', 'the state');
  }

  /** Throws what `apply` throws. */
  step(before: Value, command: Command, replica: string, now: number): Transition {
    const asked = JSON.stringify(command);
    const key = `${replica} ${asked} ${before.text}`;
    const known = this.remembered.get(key);
    if (known !== undefined) return known;
    let draws = 0;
    const draw = (bound: number) => valueOf(finish(mix(mixString(now | 0, key), draws++)), bound);
    const [state, used] = [JSON.parse(before.text) as unknown, new Set<string>()];
    const what = `apply of ${asked}`;
    const returned = withSources(
      { callee: { module: this.module, what }, node: replica, now, draw },
      used,
      () => this.definition.apply(state, JSON.parse(asked) as Command),
    );
    if (returned instanceof Promise)
      throw new ModuleError(this.module, what, 'it must not be async');
    const changed = this.checked(state, what, 'the state');
    const after = changed.text === before.text ? before : changed;
    const result = this.checked(returned ?? null, what, 'the result');
    const transition = { before, command, after, result, sources: [...used] };
    if (used.size > 0) return transition;
    if ((this.size += key.length + after.text.length) > MOST_REMEMBERED) {
      this.remembered.clear();
      this.size = 0;
    }
    this.remembered.set(key, transition);
    return transition;
  }

  /** Returns a frozen copy, and throws unless it survives JSON, in which Raft sends snapshots. */
  checked(given: unknown, what: string, place: string): Value {
    const odd = problemIn(given, place);
    if (odd !== null) throw new ModuleError(this.module, what, odd);
    const text = JSON.stringify(given);
    if (text.includes('null')) {
      JSON.stringify(given, (name, part: unknown) => {
        if (typeof part !== 'number' || Number.isFinite(part)) return part;
        const where = name === '' ? '' : ` at "${name}"`;
        throw new ModuleError(
          this.module,
          what,
          `${place} has ${part}${where}, which JSON cannot represent`,
        );
      });
    }
    const value = { data: deepFreeze(JSON.parse(text) as Plain), text };
    if (typeof value.data === 'object' && value.data !== null) values.set(value.data, value);
    return value;
  }
}
