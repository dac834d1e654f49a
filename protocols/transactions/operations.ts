/** Transactions of reads, writes and appends, and the placement of keys on shards. */
import { finish, mixString } from '../../sim/engine/index.ts';
import type { Command, NodeId, Plain } from '../../sim/engine/index.ts';

/** One step: append to a list, write, or read (with null in place of the result). */
export type Step = readonly [kind: 'append' | 'w' | 'r', key: string, value: Plain];

/** Explicitly placed keys. All others are placed by hash. */
export type Placement = { readonly [key: string]: NodeId };

/**
 * The steps of a command, or null if it is not a transaction. `txn` takes a list of steps or the
 * script form (`ops=r:x,append:y:1`). `get` and `put` are one-step transactions.
 */
export function stepsOf(command: Command): readonly Step[] | null {
  const { type, key, value, ops } = command;
  if (type === 'txn') return typeof ops === 'string' ? parseSteps(ops) : stepsIn(ops);
  if (typeof key !== 'string') return null;
  if (type === 'get') return [['r', key, null]];
  return type === 'put' ? [['w', key, value ?? null]] : null;
}

/** The client's result. `values` holds what each read step found, and null for other steps. */
export function answerTo(command: string, steps: readonly Step[], values: readonly Plain[]): Plain {
  if (command === 'get') return values[0] ?? null;
  if (command === 'put') return null;
  return Object.freeze(
    steps.map((step, i): Step =>
      step[0] === 'r' ? Object.freeze(['r', step[1], values[i] ?? null] as const) : step,
    ),
  );
}

/** A key's value after a step, or undefined if the step does not fit the value's type. */
export function after([kind, , value]: Step, held: Plain): Plain | undefined {
  if (kind === 'r') return held;
  if (kind === 'w') return value;
  if (held !== null && !Array.isArray(held)) return undefined;
  return Object.freeze([...((held ?? []) as readonly Plain[]), value]);
}

export function writes([kind]: Step): boolean {
  return kind !== 'r';
}

/** The distinct keys of the steps, in order of first use. */
export function keysOf(steps: readonly Step[]): readonly string[] {
  return [...new Set(steps.map(([, key]) => key))];
}

/** The value that each step found, and each key's final value. */
export interface Performed {
  readonly found: readonly Plain[];
  readonly held: ReadonlyMap<string, Plain>;
}

/** Performs the steps on the given values. Returns null if one does not fit a value's type. */
export function perform(
  steps: readonly Step[],
  before: Iterable<readonly [key: string, value: Plain]>,
): Performed | null {
  const held = new Map(before);
  const found: Plain[] = [];
  for (const step of steps) {
    const [, key] = step;
    const value = held.get(key) ?? null;
    const next = after(step, value);
    if (next === undefined) return null;
    found.push(value);
    held.set(key, next);
  }
  return { found, held };
}

/** The options that place keys on shards. */
export type Homes = {
  /** The nodes that hold keys, or null for all nodes. */
  readonly shards: readonly NodeId[] | null;
  readonly placement: Placement;
};

/** The node on which a key lives. */
export function homeOf(
  { nodes, options }: { readonly nodes: readonly NodeId[]; readonly options: Homes },
  key: string,
): NodeId {
  return shardOf(key, options.shards ?? nodes, options.placement);
}

/** A key's shard: its explicit placement, or else by hash. */
export function shardOf(key: string, shards: readonly NodeId[], placement: Placement): NodeId {
  if (Object.hasOwn(placement, key)) return placement[key] as NodeId;
  return shards[(finish(mixString(17, key)) >>> 0) % shards.length] as NodeId;
}

function stepsIn(ops: unknown): readonly Step[] | null {
  if (!Array.isArray(ops) || ops.length === 0) return null;
  return ops.every(isStep) ? ops : null;
}

function isStep(op: unknown): op is Step {
  return (
    Array.isArray(op) && ['append', 'w', 'r'].includes(op[0] as string) && typeof op[1] === 'string'
  );
}

/** `r:x,append:y:1,w:z:2` */
function parseSteps(text: string): readonly Step[] | null {
  return stepsIn(
    text.split(',').map((word) => {
      const [kind, key, value] = word.split(':');
      if (value === undefined) return [kind, key, null];
      return [kind, key, /^-?\d{1,15}$/.test(value) ? Number(value) : value];
    }),
  );
}
