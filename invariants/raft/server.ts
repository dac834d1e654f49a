/** The view of a server that the five properties of Figure 3 need, for any implementation. */
import type { Finding, Invariant, WorldView } from '../../sim/engine/index.ts';
import type { Log, LogCursor } from '../../protocols/common/index.ts';
import { ask, type Hooks } from '../hooks.ts';

/** The term or incarnation of a server that a monitor has not seen yet. */
export const NONE = -1;

/** The properties read only its term, and compare the rest. */
export interface Entry {
  readonly term: number;
}

/** Stands for each command in the log of a witness, which stores only terms. */
export const NO_DATA = '(a server without data)';

export function isOfWitness(entry: Entry): boolean {
  return 'command' in entry && entry.command === NO_DATA;
}

export function isSameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  if (isSameData(a, b)) return true;
  if (a === undefined || b === undefined || a.term !== b.term) return false;
  return isOfWitness(a) || isOfWitness(b);
}

export interface Server {
  readonly currentTerm: number;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly log: Log<Entry>;
  readonly snapshot: {
    readonly lastIncludedIndex: number;
    readonly lastIncludedTerm: number;
  } | null;
}

/** A server at the previous check; all NONE after a restart. */
export interface Before extends LogCursor {
  incarnation: number;
  /** The term that it leads, or NONE. */
  leads: number;
  commitIndex: number;
  lastApplied: number;
  logVersion: number;
  baseIndex: number;
}

/** A server whose state has changed. Valid only during the call it is passed to. */
export interface Change {
  readonly world: WorldView;
  readonly node: number;
  readonly state: Server;
  readonly before: Readonly<Before>;
}

/** What depends on the implementation. */
export interface Implementation {
  /** No server can act in a term below this one any more. */
  lowestTerm(world: WorldView): number;
  /** The last compacted index of a server. Null while it is down. */
  base(world: WorldView, node: number): number | null;
  /** `term 2, put key=x value=1`. */
  describe(entry: Entry): string;
}

/** A property's state, and its hooks for changes. */
export interface Checker {
  /** The server leads a term that it did not lead before. */
  onElected?(change: Change): Finding | null;
  onLog?(change: Change): Finding | null;
  /** The log of a server that led before and leads the same term now. */
  onLeaderLog?(change: Change): Finding | null;
  /** Entries at the front of a log were compacted or replaced by a snapshot. */
  onCompaction?(change: Change): Finding | null;
  onCommitIndex?(change: Change): Finding | null;
  onLastApplied?(change: Change): Finding | null;
  fork(): Checker;
  /** A hash of any memory that the node states do not already imply. */
  hash?(place?: (node: number) => number): number;
}

export interface Property extends Pick<Invariant, 'id' | 'title' | 'source'> {
  /** A run in which this never appears has not tested the property. */
  readonly needs: 'leader' | 'entry' | 'commit';
  check(implementation: Implementation, world: WorldView): Checker;
}

export const hookNames = [
  'onElected',
  'onLog',
  'onLeaderLog',
  'onCompaction',
  'onCommitIndex',
  'onLastApplied',
] as const;

type Name = (typeof hookNames)[number];

/** Calls the hooks that a change concerns. `leads`: the term that the server leads, or NONE. */
export function checkChange<Own extends Change>(
  hooks: Hooks<Record<Name, (change: Own) => Finding | null>, Name>,
  checkers: readonly object[],
  change: Own,
  leads: number,
): Finding | null {
  const { state, before } = change;
  const { log } = state;
  let finding: Finding | null = null;
  if (leads !== before.leads && leads !== NONE) finding = ask(hooks.onElected, checkers, change);
  if (log.version !== before.logVersion) {
    if (leads !== NONE && leads === before.leads) {
      finding ??= ask(hooks.onLeaderLog, checkers, change);
    }
    if (log.baseIndex !== before.baseIndex) finding ??= ask(hooks.onCompaction, checkers, change);
    finding ??= ask(hooks.onLog, checkers, change);
  }
  if (state.commitIndex !== before.commitIndex) {
    finding ??= ask(hooks.onCommitIndex, checkers, change);
  }
  if (state.lastApplied !== before.lastApplied) {
    finding ??= ask(hooks.onLastApplied, checkers, change);
  }
  return finding;
}

/**
 * How many positions below the highest compacted one are remembered for servers that lag behind. It
 * bounds the memory of a run in which a server is cut off for good.
 */
const REMEMBERED = 8192;

/** The position at and below which no remaining log has entries to compare. */
export function lowestBase(implementation: Implementation, world: WorldView): number {
  let lowest = Infinity;
  let highest = 0;
  for (let node = 0; node < world.nodes.length; node++) {
    // A server that is down may come back with any of its old entries.
    const base = implementation.base(world, node) ?? 0;
    lowest = Math.min(lowest, base);
    highest = Math.max(highest, base);
  }
  return Math.min(highest, Math.max(lowest, highest - REMEMBERED));
}

/**
 * Equal as data. A field that is null counts as absent: `observe` turns undefined into null, while
 * a copy that went through JSON lacks the field.
 */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a ?? null, b ?? null) || a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a)) return isSameList(a, b as unknown[]);
  const first = a as Record<string, unknown>;
  const second = b as Record<string, unknown>;
  for (const key of Object.keys(first)) if (!isSameData(first[key], second[key])) return false;
  for (const key of Object.keys(second)) {
    if (!Object.hasOwn(first, key) && !isSameData(null, second[key])) return false;
  }
  return true;
}

function isSameList(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (!isSameData(a[i], b[i])) return false;
  return true;
}
