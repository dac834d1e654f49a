/**
 * Remembers one node's state, and says by patches how it changed. It never looks into what cannot
 * have changed: a frozen object, a forkable value of the same version, or what that has handed out.
 */
import { isForkable, type Forkable, type NodeView } from '../engine/index.ts';
import type { Patch, TracedNode } from './format.ts';
import { own, same } from './own.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A field or an item as it was at the last update. */
interface Part {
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
}

export class Mirror {
  private ranks = 0;
  private readonly root: Part;
  /** Leads to the part that is being compared. */
  private readonly path: (string | number)[] = [];
  /** The patches of each list or object that changed, outer ones before inner ones. */
  private readonly groups: Patch[][] = [];

  constructor(node: NodeView) {
    const { status, incarnation } = node;
    this.root = this.newPart('', { status, incarnation, state: {} });
    this.update(node);
  }

  /** The node as it was at the last update; immutable. */
  get node(): TracedNode {
    return contentOf(this.root) as TracedNode;
  }

  /** Catches up with the node; null when nothing changed. */
  update({ status, incarnation, state }: NodeView): Patch[] | null {
    const { groups } = this;
    this.compareInside(this.root, { status, incarnation, state }, true);
    // The order is immer's, and part of the format: the last group first.
    const patches = groups.pop();
    if (patches === undefined) return null;
    while (groups.length > 0) for (const patch of groups.pop() as Patch[]) patches.push(patch);
    return patches;
  }

  /** Returns the patch that sets the part as a whole, if it takes one. */
  private compare(part: Part, found: unknown, mayChange: boolean): Patch | null {
    if (found === part.source && part.source?.version === part.version) return null;
    let value = found;
    let isMutable = mayChange && isObject(found);
    if (isMutable && found !== part.value) {
      const source =
        found === part.source || isForkable(found as object) ? (found as Forkable) : null;
      if (source !== null) {
        part.version = source.version;
        value = source.toPlain();
      }
      part.source = source;
      isMutable = source === null && !Object.isFrozen(found);
    } else {
      part.source = null;
    }
    if (areAlike(part.value, value)) {
      this.path.push(part.key);
      this.compareInside(part, value as object, isMutable);
      this.path.pop();
      return null;
    }
    const before = part.value;
    const content = isMutable ? own(value) : value;
    if (part.parts === null && same(before, content)) return null;
    part.value = content;
    part.isMutable = false;
    part.parts = null;
    return this.patch(before === undefined ? 'add' : 'replace', part, content, before);
  }

  private compareInside(part: Part, value: object, isMutable: boolean): void {
    const { groups } = this;
    const place = groups.length;
    const parts = (part.parts ??= this.partsOf(part.value as object));
    const patches = Array.isArray(value)
      ? this.compareItems(
          parts,
          value,
          isMutable,
          part.isMutable ? 0 : commonLength(part.value as unknown[], value),
        )
      : this.compareFields(parts, value as Fields, isMutable);
    part.value = value;
    part.isMutable = isMutable;
    if (patches === null) return;
    for (let i = groups.length; i > place; i--) groups[i] = groups[i - 1] as Patch[];
    groups[place] = patches;
  }

  /** Items before `first` are known to be the same. */
  private compareItems(parts: Part[], list: readonly unknown[], mayChange: boolean, first: number) {
    let patches: Patch[] | null = null;
    const common = Math.min(parts.length, list.length);
    for (let i = first; i < common; i++) {
      const part = parts[i] as Part;
      if (isUnchanged(part, list[i])) continue;
      patches = appended(patches, this.compare(part, list[i] ?? null, mayChange));
    }
    for (let i = common; i < list.length; i++) {
      patches = appended(patches, this.add(parts, i, list[i] ?? null, mayChange));
    }
    while (parts.length > list.length)
      patches = appended(patches, this.remove(parts.pop() as Part));
    return patches;
  }

  /** Fields mostly come in the order of the last time; from the first that does not, by name. */
  private compareFields(parts: Part[], fields: Fields, mayChange: boolean) {
    let patches: Patch[] | null = null;
    let rest: Map<Part['key'], Part> | null = null;
    let count = 0;
    for (const key in fields) {
      const value = fields[key];
      let part = count < parts.length ? parts[count] : undefined;
      if (part === undefined || part.key !== key || value === undefined) {
        rest ??= takeFrom(parts, count);
        part = rest.get(key);
        rest.delete(key);
        if (value === undefined) {
          if (part !== undefined) patches = appended(patches, this.remove(part));
          continue;
        }
        if (part !== undefined) parts.push(part);
      }
      count++;
      if (part === undefined) patches = appended(patches, this.add(parts, key, value, mayChange));
      else if (!isUnchanged(part, value))
        patches = appended(patches, this.compare(part, value, mayChange));
    }
    if (rest === null && count === parts.length) return patches;
    const gone = rest === null ? parts.splice(count) : [...rest.values()];
    for (const part of inOrder(gone)) patches = appended(patches, this.remove(part));
    return patches;
  }

  private add(parts: Part[], key: Part['key'], value: unknown, mayChange: boolean) {
    const part = this.newPart(key, undefined);
    parts.push(part);
    return this.compare(part, value, mayChange);
  }

  private remove(part: Part): Patch {
    return this.patch('remove', part, undefined, part.value);
  }

  /** A list or an object that was there is not said again: the states before the event have it. */
  private patch(op: Patch['op'], { key }: Part, value: unknown, old: unknown): Patch {
    const { length } = this.path;
    const path = new Array<Part['key']>(length + 1);
    for (let i = 0; i < length; i++) path[i] = this.path[i] as Part['key'];
    path[length] = key;
    return { op, path, value, before: isObject(old) ? undefined : (old as Patch['before']) };
  }

  private partsOf(value: object): Part[] {
    const parts: Part[] = [];
    if (Array.isArray(value)) {
      for (let i = 0; i < value.length; i++) parts.push(this.newPart(i, value[i] ?? null));
      return parts;
    }
    for (const key in value) {
      const content = (value as Fields)[key];
      if (content !== undefined) parts.push(this.newPart(key, content));
    }
    return parts;
  }

  /** `value` is immutable. */
  private newPart(key: Part['key'], value: unknown): Part {
    const rank = this.ranks++;
    return { key, rank, value, isMutable: false, parts: null, source: null, version: 0 };
  }
}

function isUnchanged(part: Part, value: unknown): boolean {
  return !part.isMutable && part.value === value;
}

/** How many items at the front of two lists are the very same. */
function commonLength(one: readonly unknown[], other: readonly unknown[]): number {
  const most = Math.min(one.length, other.length);
  let length = 0;
  while (length < most && one[length] === other[length]) length++;
  return length;
}

function appended(patches: Patch[] | null, patch: Patch | null): Patch[] | null {
  if (patch === null) return patches;
  if (patches === null) return [patch];
  patches.push(patch);
  return patches;
}

/** Takes the parts from `first` on out of their list. */
function takeFrom(parts: Part[], first: number): Map<Part['key'], Part> {
  const taken = new Map<Part['key'], Part>();
  while (parts.length > first) {
    const part = parts.pop() as Part;
    taken.set(part.key, part);
  }
  return taken;
}

/** As an object keeps its fields: those named by integers first, then the others by rank. */
function inOrder(parts: readonly Part[]): readonly Part[] {
  return parts.length < 2 ? parts : Object.values(objectOf(parts, (part) => part));
}

function objectOf<T>(parts: readonly Part[], content: (part: Part) => T): Record<string, T> {
  const fields: Record<string, T> = {};
  for (const part of parts.toSorted((a, b) => a.rank - b.rank)) fields[part.key] = content(part);
  return fields;
}

function contentOf({ value, parts }: Part): unknown {
  if (parts === null) return value;
  return Array.isArray(value) ? parts.map(contentOf) : objectOf(parts, contentOf);
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

/**
 * Two lists, or two objects that are not lists: the one can become the other step by step. Not
 * where a field is named __proto__, for no path leads there.
 */
function areAlike(a: unknown, b: unknown): boolean {
  if (!isObject(a) || !isObject(b)) return false;
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b);
  return !Object.hasOwn(a, '__proto__') && (a === b || !Object.hasOwn(b, '__proto__'));
}
