/**
 * Keeps a copy of one node's state and reports changes as patches. It skips what cannot have
 * changed: frozen objects, and forkable values whose version is the same.
 */
import {
  isForkable,
  isObject,
  type Forkable,
  type NodeView,
  type PlainChange,
} from '../engine/index.ts';
import { addChild, childOf, removeChild } from './children.ts';
import { own, same } from './own.ts';
import { editOf, inOrder, newPart, partsOf, unsettle } from './part.ts';
import type { Part } from './part.ts';
import type { Patch } from './format.ts';
import { comparerOf, STEADY } from './compiled-comparer.ts';

type Fields = Readonly<Record<string, unknown>>;

export class Mirror {
  /** The node as it was at the last update. */
  readonly root: Part;
  /** The patches of each list or object that changed, outer ones before inner ones. */
  private readonly groups: Patch[][] = [];

  constructor(node: NodeView) {
    const { status, incarnation } = node;
    this.root = newPart(null, '', { status, incarnation, state: {} });
    this.update(node);
  }

  /** Updates the copy and returns the patches, or null if nothing changed. */
  update({ status, incarnation, state }: NodeView): Patch[] | null {
    const { groups } = this;
    this.compareInside(this.root, { status, incarnation, state }, true);
    // The order is immer's, and part of the format: the last group first.
    const patches = groups.pop();
    if (patches === undefined) return null;
    while (groups.length > 0) for (const patch of groups.pop() as Patch[]) patches.push(patch);
    return patches;
  }

  /** Returns a patch if the part must be replaced as a whole. */
  compare(part: Part, found: unknown, mayChange: boolean): Patch | null {
    const isInPlace = part.isMutable && mayChange && found === part.value;
    if (isInPlace && this.compareInside(part, found as object, true)) return null;
    if (found === part.source && part.source?.version === part.version) return null;
    let value = found;
    let isMutable = mayChange && isObject(found);
    if (isMutable && found !== part.value) {
      const source =
        found === part.source || isForkable(found as object) ? (found as Forkable) : null;
      if (source !== null) {
        if (this.follow(part, source)) return null;
        value = source.toPlain();
      }
      part.source = source;
      isMutable = source === null && !Object.isFrozen(found);
    } else {
      part.source = null;
    }
    if (areAlike(part.value, value) && this.compareInside(part, value as object, isMutable)) {
      return null;
    }
    const before = part.value;
    const content = isMutable ? own(value) : value;
    if (part.parts === null && same(before, content)) return null;
    part.value = content;
    part.isMutable = false;
    part.parts = null;
    part.byKey = null;
    unsettle(part);
    return editOf(before === undefined ? 'add' : 'replace', part, content, before);
  }

  /** Notes a new version of a forkable value. Returns false if it did not list its changes. */
  private follow(part: Part, source: Forkable): boolean {
    const earlier = part.source === null ? null : part.earlier;
    const changes = earlier && source.plainChangesSince?.(earlier);
    part.source = source;
    part.version = source.version;
    part.earlier = source.plainChangesSince ? source.fork() : null;
    if (!changes || !canApply(part, changes)) return false;
    this.apply(part, changes);
    return true;
  }

  /** Makes the same patches as `compareInside`, from the changed children alone. */
  private apply(whole: Part, changes: readonly PlainChange[]): void {
    if (changes.length === 0) return;
    const place = this.groups.length;
    const gone: Part[] = [];
    let patches: Patch[] | null = null;
    for (const { key, value, inside } of changes) {
      const part = childOf(whole, key);
      if (value !== undefined) {
        patches = appended(patches, this.compare(part ?? addChild(whole, key), value, false));
      } else if (part !== undefined) {
        if (inside === undefined) gone.push(part);
        else this.apply(part, inside);
      }
    }
    for (const part of inOrder(gone)) {
      removeChild(whole, part);
      patches = appended(patches, removal(part));
    }
    // The old value is out of date, and the parts hold the content.
    whole.value = Array.isArray(whole.value) ? [] : {};
    if (patches !== null) this.groups.splice(place, 0, patches);
  }

  /** Returns false if a field is named __proto__, because a patch path cannot contain it. */
  private compareInside(part: Part, value: object, isMutable: boolean): boolean {
    const { groups } = this;
    const place = groups.length;
    let patches = Array.isArray(value)
      ? this.compareItems(part, value, isMutable)
      : part.comparer?.(this, part.parts as Part[], value, isMutable);
    if (patches === undefined) {
      if (hasProto(value) || (part.parts === null && hasProto(part.value as object))) return false;
      patches = this.compareFields(part, value as Fields, isMutable);
    }
    part.value = value;
    part.isMutable = isMutable;
    part.byKey = null;
    if (patches === null) return true;
    for (let i = groups.length; i > place; i--) groups[i] = groups[i - 1] as Patch[];
    groups[place] = patches;
    return true;
  }

  private compareItems(whole: Part, list: readonly unknown[], mayChange: boolean) {
    const parts = partsOf(whole);
    let patches: Patch[] | null = null;
    const first = whole.isMutable ? 0 : commonLength(whole.value as unknown[], list);
    const common = Math.min(parts.length, list.length);
    for (let i = first; i < common; i++) {
      const part = parts[i] as Part;
      if (isUnchanged(part, list[i])) continue;
      patches = appended(patches, this.compare(part, list[i] ?? null, mayChange));
    }
    for (let i = common; i < list.length; i++) {
      patches = appended(patches, this.add(whole, i, list[i] ?? null, mayChange));
    }
    while (parts.length > list.length) patches = appended(patches, removal(parts.pop() as Part));
    return patches;
  }

  /** Matches fields by position while their order is unchanged, and then by name. */
  private compareFields(whole: Part, fields: Fields, mayChange: boolean) {
    const parts = partsOf(whole);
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
          if (part !== undefined) patches = appended(patches, removal(part));
          continue;
        }
        if (part !== undefined) parts.push(part);
      }
      count++;
      if (part === undefined) patches = appended(patches, this.add(whole, key, value, mayChange));
      else if (!isUnchanged(part, value))
        patches = appended(patches, this.compare(part, value, mayChange));
    }
    if (rest === null && count === parts.length) {
      if (++whole.steady === STEADY) whole.comparer = comparerOf(parts.map(({ key }) => key));
      return patches;
    }
    unsettle(whole);
    const gone = rest === null ? parts.splice(count) : [...rest.values()];
    for (const part of inOrder(gone)) patches = appended(patches, removal(part));
    return patches;
  }

  private add(whole: Part, key: Part['key'], value: unknown, mayChange: boolean) {
    const part = newPart(whole, key, undefined);
    partsOf(whole).push(part);
    return this.compare(part, value, mayChange);
  }
}

/** Whether patches can express the changes. No path can contain __proto__. */
function canApply(whole: Part | undefined, changes: readonly PlainChange[]): boolean {
  if (whole === undefined || !isObject(whole.value) || hasProto(whole.value)) return false;
  return changes.every(
    ({ key, inside }) => key !== '__proto__' && (!inside || canApply(childOf(whole, key), inside)),
  );
}

function removal(part: Part): Patch {
  return editOf('remove', part, undefined, part.value);
}

function isUnchanged(part: Part, value: unknown): boolean {
  return !part.isMutable && part.value === value;
}

/** The number of identical items at the start of two lists. */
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

/** Removes and returns the parts from index `first` on. */
function takeFrom(parts: Part[], first: number): Map<Part['key'], Part> {
  const taken = new Map<Part['key'], Part>();
  for (let i = first; i < parts.length; i++) taken.set((parts[i] as Part).key, parts[i] as Part);
  while (parts.length > first) parts.pop();
  return taken;
}

/** Whether both are arrays or both are objects, so that one can be patched into the other. */
function areAlike(a: unknown, b: unknown): boolean {
  return isObject(a) && isObject(b) && Array.isArray(a) === Array.isArray(b);
}

function hasProto(value: object): boolean {
  return Object.hasOwn(value, '__proto__');
}
