/** A mirror's copy of a node's state: a tree of parts, expanded only as deep as needed. */
import { isObject, type Forkable } from '../engine/index.ts';
import type { Patch } from './format.ts';

/** A field or an item as it was at the last update. */
export interface Part {
  readonly parent: Part | null;
  readonly key: string | number;
  /** A trace lists fields in the order in which they first appeared. */
  readonly rank: number;
  /** The last value. If it is mutable, `parts` holds a copy of its content. */
  value: unknown;
  isMutable: boolean;
  /** The children, with integer keys first. Null until they are needed. */
  parts: Part[] | null;
  /** The forkable value whose `toPlain()` this is, and its version. */
  source: Forkable | null;
  version: number;
  /** A fork of `source` at that version, if it can list its changes. */
  earlier: Forkable | null;
  /** An index of `parts`, while only listed changes are applied to them. */
  byKey: Map<Part['key'], Part> | null;
  /** The number of comparisons with the same fields, and the compiled comparer for them. */
  steady: number;
  comparer: Comparer | null;
}

/**
 * Passes the fields that may have changed to the mirror, and returns the resulting patches. Returns
 * undefined, without any effect, if the object's fields differ from its parts.
 */
export type Comparer = (
  mirror: { compare(part: Part, found: unknown, mayChange: boolean): Patch | null },
  parts: readonly Part[],
  fields: object,
  mayChange: boolean,
) => Patch[] | null | undefined;

let ranks = 0;

/** `value` is immutable. */
export function newPart(parent: Part | null, key: Part['key'], value: unknown): Part {
  // The fields that every comparison reads come first, so that they share a cache line.
  return {
    value,
    isMutable: false,
    source: null,
    version: 0,
    parts: null,
    comparer: null,
    steady: 0,
    earlier: null,
    byKey: null,
    parent,
    key,
    rank: ranks++,
  };
}

/** The parts of a list or an object. */
export function partsOf(whole: Part): Part[] {
  return whole.parts ?? split(whole);
}

/** Discards the compiled comparer, because the fields have changed. */
export function unsettle(part: Part): void {
  part.steady = 0;
  part.comparer = null;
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

/** An old array or object is not in the patch, because the previous state has it. */
export function editOf(op: Patch['op'], part: Part, value: unknown, old: unknown): Patch {
  const before = isObject(old) ? undefined : (old as Patch['before']);
  return { op, path: pathOf(part), value, before };
}

function pathOf({ parent, key }: Part): Patch['path'] {
  return parent === null ? [] : [...pathOf(parent), key];
}

/**
 * Sorts parts as an object orders its fields: integer keys first, then by rank. `parts` come from
 * an object, so the integer keys are already first.
 */
export function inOrder(parts: readonly Part[]): readonly Part[] {
  for (let i = 1; i < parts.length; i++) {
    const isRising = (parts[i - 1] as Part).rank < (parts[i] as Part).rank;
    if (!isRising) return Object.values(objectOf(parts, (part) => part));
  }
  return parts;
}

/** The immutable value of a part. */
export function contentOf({ value, parts }: Part): unknown {
  if (parts === null) return value;
  return Array.isArray(value) ? parts.map(contentOf) : objectOf(parts, contentOf);
}

function objectOf<T>(parts: readonly Part[], content: (part: Part) => T): Record<string, T> {
  const fields: Record<string, T> = {};
  for (const part of parts.toSorted((a, b) => a.rank - b.rank)) fields[part.key] = content(part);
  return fields;
}
