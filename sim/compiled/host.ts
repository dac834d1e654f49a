/** The state that an instance's imports act on: its memory and the current call. */
import { finish, mix } from '../engine/index.ts';
import type { Bytes } from './bytes.ts';
import type { Memory } from './memory.ts';
import type { Context, CoreEffects, NodeState } from './state.ts';

/** Functions by their names, each with its signature. */
export type Imports = Readonly<
  Record<string, readonly [signature: string, (...numbers: number[]) => number | void]>
>;

/** Imports count as steps, or a loop around one would fill the heap before it is stopped. */
const STEPS_PER_IMPORT = 200;

export class Host {
  /** Set as soon as there is an instance. */
  memory!: Memory;
  input: Bytes = '';
  output: Bytes = '';
  printed: Bytes = '';
  sleptMs = 0;
  private node: NodeState | null = null;
  private actions: CoreEffects | null = null;

  /** Without a node the call is a query, which may have no effects. */
  begin(node: NodeState | null, effects: CoreEffects | null, input: Bytes, steps: number): void {
    this.node = node;
    this.actions = effects;
    this.input = input;
    this.output = '';
    this.printed = '';
    this.sleptMs = 0;
    this.memory.steps = steps;
  }

  get state(): NodeState {
    return this.node ?? outsideHandlers();
  }

  get context(): Context {
    return this.state.process.context;
  }

  get effects(): CoreEffects {
    this.memory.steps -= STEPS_PER_IMPORT;
    return this.actions ?? outsideHandlers();
  }

  read(at: number, size: number): Bytes {
    const bytes = this.memory.read(at, size);
    this.memory.steps -= STEPS_PER_IMPORT + (size >> 2);
    return bytes;
  }

  /** Copies at most `room` bytes into the module's memory, and returns the full size. */
  give(bytes: Bytes, at: number, room = bytes.length): number {
    const size = Math.min(bytes.length, room >>> 0);
    this.memory.write(at, bytes, size);
    this.memory.steps -= STEPS_PER_IMPORT + (size >> 2);
    return bytes.length;
  }

  monotonicMs(): number {
    const { actions } = this;
    if (actions === null) return 0;
    return Math.max(actions.monotonic?.() ?? actions.now(), this.context.leastMs);
  }

  wallMs(): number {
    return this.actions?.now() ?? 0;
  }

  /**
   * Returns 32 random bits. The engine supplies only the seed, because shrinking sets its random
   * values to zero, and a retry loop could then hang.
   */
  random(): number {
    if (this.node === null) return finish(this.memory.steps--);
    const { context } = this;
    context.random ??= mix(context.index, this.effects.choose(1 << 20));
    context.random = (context.random + 0x9e3779b9) | 0;
    return finish(context.random);
  }
}

function outsideHandlers(): never {
  throw new Error('only handlers may act on the node');
}

/** An error whose stack trace is deep enough to reach past the frames of a language's runtime. */
export function deepError(message: string): Error {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 50;
  const error = new Error(message);
  Error.stackTraceLimit = limit;
  return error;
}
