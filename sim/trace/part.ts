/** A node's state as a mirror remembers it: a tree of parts, as deep as it had to look. */
import type { Forkable } from '../engine/index.ts';
import { Cached } from './file/packer.ts';
import type { Patch } from './format.ts';

/** A patch as the recorder has it: its path may be kept. */
export interface Edit extends Omit<Patch, 'path'> {
  readonly path: Patch['path'] | Cached<Patch['path']>;
}

/** A field or an item as it was at the last update. */
export interface Part {
  readonly parent: Part | null;
  readonly key: string | number;
  /** Fields stand in a trace in the order in which they first appeared. */
  readonly rank: number;
  /** What stood here. It is immutable, or else `parts` has its content. */
  value: unknown;
  isMutable: boolean;
  /** In the order in which `value` had them; null until there is a reason to look inside. */
  parts: Part[] | null;
  /** Whose `toPlain()` the value is, and at which version. */
  source: Forkable | null;
  version: number;
  /** For how many comparisons it has had the same fields, and the code for those. */
  steady: number;
  comparer: Comparer | null;
  /** Null until the part is replaced: many are only added and removed. */
  path: Cached<Patch['path']> | null;
  /** Where it began in the last snapshot, counted from its parent's beginning; -1: nowhere. */
  offset: number;
  /** How many bytes it took there; 0 when it has changed since. */
  size: number;
}

/**
 * Hands the fields that may have changed to the mirror, and returns the patches that it gives.
 * Undefined, with nothing done, when the object has other fields than its parts.
 */
export type Comparer = (
  mirror: { compare(part: Part, found: unknown, mayChange: boolean): Edit | null },
  parts: readonly Part[],
  fields: object,
  mayChange: boolean,
) => Edit[] | null | undefined;

let ranks = 0;

/** `value` is immutable. */
export function newPart(parent: Part | null, key: Part['key'], value: unknown): Part {
  // What every comparison reads comes first: it lies in one line of the processor's cache.
  return {
    value,
    isMutable: false,
    source: null,
    version: 0,
    parts: null,
    comparer: null,
    steady: 0,
    parent,
    key,
    rank: ranks++,
    path: null,
    offset: -1,
    size: 0,
  };
}

/** The parts of a list or an object. */
export function partsOf(whole: Part): Part[] {
  return whole.parts ?? split(whole);
}

function split(whole: Part): Part[] {
  const parts: Part[] = (whole.parts = []);
  const value = whole.value as Readonly<Record<string, unknown>>;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) parts.push(newPart(whole, i, value[i] ?? null));
    return parts;
  }
  for (const key in value) {
    if (value[key] !== undefined) parts.push(newPart(whole, key, value[key]));
  }
  return parts;
}

/**
 * Notes that a part has changed, and says how. A list or an object that was there is not said
 * again: the states before the event have it.
 */
export function editOf(op: Patch['op'], part: Part, value: unknown, old: unknown): Edit {
  let depth = -1;
  for (let outer: Part | null = part; outer !== null; outer = outer.parent, depth++) outer.size = 0;
  const path =
    op === 'replace' ? (part.path ??= new Cached(pathOf(part, depth))) : pathOf(part, depth);
  return { op, path, value, before: isObject(old) ? undefined : (old as Patch['before']) };
}

function pathOf(part: Part, length: number): Patch['path'] {
  const path = new Array<Part['key']>(length);
  for (let i = length - 1, at = part; i >= 0; i--, at = at.parent as Part) path[i] = at.key;
  return path;
}

/**
 * As an object keeps its fields: those named by integers first, then the others by rank. `parts`
 * are in the order of some object, so the first is seen to.
 */
export function inOrder(parts: readonly Part[]): readonly Part[] {
  for (let i = 1; i < parts.length; i++) {
    const isRising = (parts[i - 1] as Part).rank < (parts[i] as Part).rank;
    if (!isRising) return Object.values(objectOf(parts, (part) => part));
  }
  return parts;
}

/** What a part stands for; immutable. */
export function contentOf({ value, parts }: Part): unknown {
  if (parts === null) return value;
  return Array.isArray(value) ? parts.map(contentOf) : objectOf(parts, contentOf);
}

function objectOf<T>(parts: readonly Part[], content: (part: Part) => T): Record<string, T> {
  const fields: Record<string, T> = {};
  for (const part of parts.toSorted((a, b) => a.rank - b.rank)) fields[part.key] = content(part);
  return fields;
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
